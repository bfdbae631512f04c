using System.Collections.Concurrent;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.States;

namespace Aurigraph.Storage;

/// <summary>What the stores of one node have done since they were opened. Thread-safe.</summary>
public sealed class StorageCounters
{
    private readonly ConcurrentQueue<Func<long>> _writers = new();
    private readonly IEmulatedDisk? _emulated;
    private long _bytesWritten;
    private long _writes;
    private long _lookups;
    private long _dataBlocks;
    private long _otherBlocks;
    private long _blockBytes;

    /// <summary>Counts for stores on a real disk.</summary>
    public StorageCounters()
        : this(emulated: null)
    {
    }

    /// <summary>Also reports each lookup, write and sync to an emulated disk, which blocks the thread for its time.</summary>
    internal StorageCounters(IEmulatedDisk? emulated) => (_emulated, SyncTimes) = (emulated, new SyncTimes { Emulated = emulated });

    /// <summary>Bytes of log, bodies, archive and checkpoints handed to the disk. Does not include what the state store rewrites in
    /// compactions.</summary>
    public long BytesWritten => Interlocked.Read(ref _bytesWritten);

    /// <summary>Number of syncs.</summary>
    public long Syncs => SyncTimes.Count;

    /// <summary>Total time of all syncs, nanoseconds.</summary>
    public long SyncNanoseconds => SyncTimes.TotalNanoseconds;

    /// <summary>The time during which at least one sync was running, in nanoseconds.</summary>
    public long BusyNanoseconds => SyncTimes.BusyNanoseconds;

    /// <summary>Number of acknowledged writes; many share a sync.</summary>
    public long Writes => Interlocked.Read(ref _writes);

    /// <summary>Number of accounts looked up in the state store, from its cache or from disk.</summary>
    public long Lookups => Interlocked.Read(ref _lookups);

    /// <summary>Data blocks that lookups read from disk; 0 if the database does not report it.</summary>
    public long DataBlocksRead => Interlocked.Read(ref _dataBlocks);

    /// <summary>Index and filter blocks that lookups read from disk; 0 if the database does not report it.</summary>
    public long OtherBlocksRead => Interlocked.Read(ref _otherBlocks);

    /// <summary>Bytes of all these blocks, as stored.</summary>
    public long BlockBytesRead => Interlocked.Read(ref _blockBytes);

    /// <summary>CPU time of the running threads that write log, archive and checkpoints, nanoseconds; 0 where the system does not
    /// tell.</summary>
    public long WriterNanoseconds => _writers.Sum(clock => clock());

    internal SyncTimes SyncTimes { get; }

    /// <summary>Counts a thread as a writer, by its CPU time in nanoseconds. A store has a fixed number of them.</summary>
    internal void AddWriter(Func<long> clock) => _writers.Enqueue(clock);

    internal void LookedUp(long accounts, LookupCost cost)
    {
        _emulated?.LookedUp(cost);
        Interlocked.Add(ref _lookups, accounts);
        Interlocked.Add(ref _dataBlocks, cost.DataBlocks ?? 0);
        Interlocked.Add(ref _otherBlocks, cost.OtherBlocks ?? 0);
        Interlocked.Add(ref _blockBytes, cost.Bytes ?? 0);
    }

    internal void Wrote(long bytes)
    {
        _emulated?.Wrote(bytes);
        Interlocked.Add(ref _bytesWritten, bytes);
    }

    internal void Acknowledged(long writes) => Interlocked.Add(ref _writes, writes);
}
