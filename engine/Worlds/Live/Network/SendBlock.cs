namespace Aurigraph.Live.Network;

/// <summary>A block of memory for frame headers and small bodies. It is reused when all of it was sent.</summary>
internal sealed class SendBlock(int size)
{
    /// <summary>Size of the blocks of a busy lane, in bytes.</summary>
    public const int SizeMax = 64 * 1024;

    private const int SizeMin = 1024;

    public byte[] Bytes { get; } = GC.AllocateUninitializedArray<byte>(size);

    /// <summary>Size of the block that follows when this one is full. Most lanes of a large network never fill their first.</summary>
    public int NextSize => Math.Clamp(4 * Bytes.Length, SizeMin, SizeMax);

    /// <summary>Bytes written.</summary>
    public int Used { get; set; }

    /// <summary>Bytes written and not yet sent.</summary>
    public int Outstanding { get; set; }

    /// <summary>Bytes left.</summary>
    public int Free => Bytes.Length - Used;
}
