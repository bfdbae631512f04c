namespace Aurigraph.Worlds.Journal;

/// <summary>The resources that a node has used since its start.</summary>
public sealed record UsageSample
{
    /// <summary>Its share of the CPU time of its process, in nanoseconds.</summary>
    public required long CpuNanoseconds { get; init; }

    /// <summary>Its share of the memory that its process holds, in bytes.</summary>
    public required long ResidentBytes { get; init; }

    /// <summary>Bytes sent to the nodes of other containers.</summary>
    public required long SentBytes { get; init; }

    /// <summary>Bytes received from them.</summary>
    public required long ReceivedBytes { get; init; }

    /// <summary>Bytes written by the log and the stores. On Linux, they include the flushes and merges of RocksDB.</summary>
    public required long WrittenBytes { get; init; }

    /// <summary>Time during which a durable write or a read waited for the disk, in nanoseconds.</summary>
    public required long DiskBusyNanoseconds { get; init; }

    /// <summary>Look-ups in the state store.</summary>
    public StoreUse Store { get; init; }

    /// <summary>Its loop, and garbage collection.</summary>
    public RuntimeUse Runtime { get; init; }

    /// <summary>Bytes currently held per account, in the order of <see cref="Aurigraph.Node.Ports.MemoryAccount"/>.</summary>
    public required IReadOnlyList<long> Memory { get; init; }
}
