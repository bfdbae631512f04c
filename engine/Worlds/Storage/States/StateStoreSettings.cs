using Aurigraph.Node.Ledger;
using Aurigraph.Storage.Faults;
using Aurigraph.Units;

namespace Aurigraph.Storage.States;

/// <summary>Settings of one node's state store.</summary>
public sealed record StateStoreSettings
{
    /// <summary>Size of the block cache, which also holds index and filter blocks.</summary>
    public ByteCount Cache { get; init; } = new(64_000_000);

    /// <summary>The memory of the managed heap for recently written records, beside <see cref="Cache"/>; may be 0.</summary>
    public ByteCount RecordCache { get; init; }

    /// <summary>Size of one write buffer.</summary>
    public ByteCount WriteBuffer { get; init; } = new(64_000_000);

    /// <summary>Number of write buffers; at least 1. Together they take at most this many times <see cref="WriteBuffer"/>, except that the
    /// write that fills a buffer is never split.</summary>
    public int WriteBuffers { get; init; } = 2;

    /// <summary>Bits per key of the Bloom filters; 0 for no filters.</summary>
    public int BloomFilterBits { get; init; } = 10;

    /// <summary>Whether blocks are compressed on disk.</summary>
    public bool IsCompressed { get; init; } = true;

    /// <summary>Size of a block before compression. A lookup that misses the cache reads one block.</summary>
    public ByteCount BlockSize { get; init; } = new(4_096);

    /// <summary>Largest number of open files; at least 16.</summary>
    public int OpenFiles { get; init; } = 512;

    /// <summary>The threads that merge for all stores of the process; at least 1. LevelDB ignores it.</summary>
    public int MergeThreads { get; init; } = 1;

    /// <summary>The threads that flush for all stores of the process; at least 1. LevelDB ignores it.</summary>
    public int FlushThreads { get; init; } = 1;

    /// <summary>How many threads look up accounts, which is also the number of parallel disk reads; at least 1.</summary>
    public int ReadThreads { get; init; } = 4;

    /// <summary>The accounts whose balances are looked up on disk; null if the node holds balances in memory or keeps none.</summary>
    public AccountSettings? AccountsOnDisk { get; init; }

    /// <summary>The accounts that the node holds in memory and writes to whole checkpoints; null if it does not. Excludes
    /// <see cref="AccountsOnDisk"/>.</summary>
    public AccountSettings? WholeAccounts { get; init; }

    /// <summary>Null if the node executes no application of a user.</summary>
    public StoredApplication? Application { get; init; }

    /// <summary>How many accounts, the first by number, have a row from the first start on. The others get one when they are first written.
    /// Not negative.</summary>
    public long RowsAtStart { get; init; }

    /// <summary>Size of an account's row without its key, if accounts are looked up, bytes; at least 8.</summary>
    public int RowSize { get; init; } = AccountRow.MinSize;

    /// <summary>Whether checkpoints are synced to disk. If not, they are only handed to the operating system.</summary>
    public bool IsSynced { get; init; } = true;

    /// <summary>Makes requests to the disk fail or hang; null if no faults are injected.</summary>
    public DiskGate? Disk { get; init; }
}
