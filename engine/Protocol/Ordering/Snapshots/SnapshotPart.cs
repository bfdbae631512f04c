namespace Aurigraph.Ordering.Snapshots;

/// <summary>A range of the bytes of a snapshot.</summary>
/// <param name="Offset">The first byte.</param>
/// <param name="Length">The number of bytes.</param>
/// <param name="Total">Size of the snapshot in bytes.</param>
public readonly record struct SnapshotPart(long Offset, long Length, long Total)
{
    /// <summary>Size of the largest part.</summary>
    public const long BytesMax = 256_000;

    /// <summary>The bytes of a snapshot that may always be sent and not confirmed.</summary>
    public const long WindowBytes = WindowParts * BytesMax;

    /// <summary>The same in parts of the largest size.</summary>
    public const int WindowParts = 4;
}

/// <summary>What became of a part that was to be sent.</summary>
public enum PartOutcome
{
    /// <summary>It was sent.</summary>
    Sent,

    /// <summary>The network has no room for it.</summary>
    Refused,

    /// <summary>It is being read from disk.</summary>
    Reading,
}
