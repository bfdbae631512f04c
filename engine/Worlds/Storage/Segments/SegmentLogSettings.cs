using Aurigraph.Storage.Faults;

namespace Aurigraph.Storage.Segments;

/// <summary>Settings of a segment log.</summary>
internal sealed record SegmentLogSettings
{
    /// <summary>Size of a segment file, bytes. A larger record gets a larger file of its own.</summary>
    public long SegmentBytes { get; init; } = 64 << 20;

    /// <summary>Whether a commit syncs to disk. If not, it only hands the data to the operating system.</summary>
    public bool IsSynced { get; init; } = true;

    /// <summary>How many old files are kept for reuse. Their blocks are already allocated, so a sync writes only data.</summary>
    public int SpareFiles { get; init; } = 4;

    /// <summary>How many segments before the last one may stay in the page cache. Older ones are read from disk, so that old data does not
    /// fill the memory of the container.</summary>
    public int CachedSegments { get; init; } = 4;

    /// <summary>Returns the payload of the <see cref="Records.RecordKind.Base"/> record that a new segment begins with. Called when a
    /// segment starts, after every record before it. Null for no base record.</summary>
    public Func<byte[]>? Base { get; init; }

    /// <summary>Whether the log opens although a segment between two others is missing. Its owner must then notice the loss.</summary>
    public bool MayLackSegments { get; init; }

    /// <summary>Up to where the log is known to have been durable; segment 0 if that is not known.</summary>
    public (long Segment, long Offset) KnownEnd { get; init; }

    /// <summary>Makes requests to the disk fail or hang; null if no faults are injected.</summary>
    public DiskGate? Disk { get; init; }

    /// <summary>Whether segments before the cached ones are open only while they are read. Terabytes would take more handles than a process
    /// may have.</summary>
    public bool ClosesOldFiles { get; init; }
}
