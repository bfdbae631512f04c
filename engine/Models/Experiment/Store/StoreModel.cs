using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The costs of transactions in the state store of one node. The simulation and the closed-form model both use this arithmetic.
/// <para>Accounts on disk: each account of a batch is looked up once before the batch is applied, by threads of the store that each wait
/// for a block. Meanwhile, accounts of the next batches are looked up. An account that changed since the last durable checkpoint began
/// needs no lookup (<see cref="LookupShare"/>). Write buffers answer lookups of recently written accounts
/// (<see cref="TouchedAccounts"/>), and the cache those of cached 4 KB blocks (<see cref="CheApproximation"/>). Filters and indexes share
/// the cache (<see cref="RowCache"/>). A miss reads one block, and one more for each sorted run above it whose filter gives a false
/// positive. LevelDB has <see cref="BufferedReads"/>.</para>
/// <para>Accounts in memory: nothing is read. A checkpoint writes each changed page of 512 balances once. Or it writes all
/// accounts to a file outside the store (<see cref="Whole"/>); then a transaction writes no state of its own, unless
/// its records make checkpoints due sooner (<see cref="RecordStore.Amends"/>).</para>
/// <para>Records share the cache and the tree with the accounts (<see cref="RecordStore"/>). With them, the figures per transaction count
/// a record as an account, and the other figures are means over both.</para>
/// <para>Writes: a checkpoint goes to the store's own log, which is synced, and then to files, which are merged
/// (<see cref="LeveledTree"/>). Each node has its own state. The nodes of a process share its cache and write buffers equally. Log, bodies
/// and archive of the node are append-only files outside the store.</para>
/// <para>Not modelled: cached blocks of accounts that are lost when a compaction replaces their file, and compactions other than
/// leveled. The figures assume a warm cache, and a store that has run for long unless they are for a
/// <see cref="StoreAge"/>.</para></summary>
public sealed record StoreModel
{
    /// <summary>Size of a block, and of a page of balances.</summary>
    public const int BlockBytes = 4096;

    /// <summary>A Bloom filter with b bits per key has false positives at a rate of this to the power of b: 2 to the power of -ln 2 (Bloom
    /// 1970, with the best number of hashes).</summary>
    public const double FilterErrorPerBit = 0.6185;

    /// <summary>Balances in a page, if a node holds them in memory.</summary>
    public const int AccountsPerPage = 512;

    /// <summary>A node's loop takes up to this many accounts from the cache itself. That costs less than waking a thread and being woken by
    /// it.</summary>
    public const int CachedLookupsMax = 16;

    /// <summary>How many lookups of a batch justify another thread.</summary>
    private const int LookupsPerThread = 64;

    /// <summary>The same for a group of batches, up to a thread for each. Its first batch waits for the accounts of all.</summary>
    private const int GroupLookupsPerThread = 16;

    /// <summary>Longest time from one checkpoint to the next.</summary>
    public static readonly Duration CheckpointInterval = Duration.FromMilliseconds(750);

    /// <summary>Additional bytes that an account takes in a write buffer, for a node of a skip list.</summary>
    internal const int BufferEntryBytes = 40;

    private const double SecondsPerNanosecond = 1e-9;

    /// <summary>Whether the node applies transactions to a store on disk. If not, all costs of the store are 0, except those of
    /// <see cref="Whole"/>.</summary>
    public required bool HasStore { get; init; }

    /// <summary>Whether the store can be asked for cached accounts alone. LevelDB cannot.</summary>
    public bool OffersCachedLookups { get; init; }

    /// <summary>Share of account reads that need no data block from disk, from 0 to 1.</summary>
    public required double HitRatio { get; init; }

    /// <summary>Accounts that a transaction reads; 0 if all accounts are in memory.</summary>
    public required double ReadsPerTransaction { get; init; }

    /// <summary>Blocks read from disk per account that is not in the cache; at least 1.</summary>
    public required double BlocksPerMiss { get; init; }

    /// <summary>The bytes that reading one block takes from the disk.</summary>
    public double BlockBytesOnDisk { get; init; } = BlockBytes;

    /// <summary>Bytes of state that a transaction writes if it is alone in its checkpoint.</summary>
    public required double StateBytesPerTransaction { get; init; }

    /// <summary>Bytes written to the store's own log per byte of state.</summary>
    public double LoggedPerByte { get; init; }

    /// <summary>Bytes that each checkpoint adds to that log beside its balances: the recent transfers, by which the ledger recognises
    /// repetitions. A flush keeps only their last copy.</summary>
    public long RecentBytes { get; init; }

    /// <summary>Bytes that a write buffer takes per byte of state.</summary>
    public double BufferedPerByte { get; init; } = 1;

    /// <summary>A write buffer is flushed when it has this many bytes.</summary>
    public double FlushBytes { get; init; }

    /// <summary>Bytes flushed per byte of state, after compression.</summary>
    public required double FlushedPerByte { get; init; }

    /// <summary>Bytes that compactions write per byte of state, after compression. They read as many.</summary>
    public required double MergedPerByte { get; init; }

    /// <summary>The share of those reads that the page cache does not serve, from 0 to 1.</summary>
    public double MergeReadShare { get; init; } = 1;

    /// <summary>CPU time of compactions per byte of state, nanoseconds.</summary>
    public required double MergeCpuPerByteNs { get; init; }

    /// <summary>CPU time of flushes per byte of state, nanoseconds.</summary>
    public double FlushCpuPerByteNs { get; init; }

    /// <summary>What flushing and merging a byte of this store cost, relative to a byte of accounts; not negative.</summary>
    public (double Flush, double Merge) CostFactors { get; init; } = (1, 1);

    /// <summary>How many stores share the threads for flushes and those for compactions; at least 1.</summary>
    public int Sharing { get; init; } = 1;

    /// <summary>The threads for compactions; at least 1.</summary>
    public int MergeThreads { get; init; } = 1;

    /// <summary>The threads for flushes; at least 1, and at most one for each store.</summary>
    public int FlushThreads { get; init; } = 1;

    /// <summary>The share of the table files that cannot stay open, from 0 to 1. The figures of reads include opening them.</summary>
    public double ClosedShare { get; init; }

    /// <summary>Bytes of state that may wait for compaction before flushes are slowed down: the size of one write buffer.</summary>
    public required ByteCount SlowdownBytes { get; init; }

    /// <summary>Bytes of state that may wait for compaction before flushes stop: the size of two write buffers.</summary>
    public ByteCount StopBytes => SlowdownBytes * 2L;

    /// <summary>Bytes that a transaction adds to the log or to an archive, synced or not.</summary>
    public required double LogBytesPerTransaction { get; init; }

    /// <summary>CPU time of applying a transaction whose accounts were looked up, nanoseconds.</summary>
    public required double ApplyNs { get; init; }

    /// <summary>How threads can share <see cref="ApplyNs"/>; by default without any conflict.</summary>
    public ExecutionModel Execution { get => field == default ? new ExecutionModel(0, ApplyNs, 0) : field; init; }

    /// <summary>CPU time of looking up an account, nanoseconds.</summary>
    public double ReadCpuNs { get; init; }

    /// <summary>CPU time per block read from disk, nanoseconds.</summary>
    public required double MissCpuNs { get; init; }

    /// <summary>Latency of reading a block from an idle disk, nanoseconds.</summary>
    public required double ReadLatencyNs { get; init; }

    /// <summary>How many accounts are looked up at once for each transaction that is being applied; at least 1.</summary>
    public required double ReadAhead { get; init; }

    /// <summary>How many transactions are applied in parallel; at most the number of cores and of threads.</summary>
    public required int Parallelism { get; init; }

    /// <summary>How many accounts are looked up at once; at least 1. Threads for the contracts of a mix add none.</summary>
    public double ReadThreads { get => field > 0 ? field : ReadAhead * Parallelism; init; }

    /// <summary>The share of <see cref="ReadsPerTransaction"/> that a transaction also changes, from 0 to 1.</summary>
    public double WrittenShare { get; init; } = 1;

    /// <summary>Accounts on disk that a transaction changes.</summary>
    public double WritesPerTransaction => ReadsPerTransaction * WrittenShare;

    /// <summary>Estimates how many different accounts a checkpoint has; null to count every account that its transactions name.</summary>
    public TouchedAccounts? Touched { get; init; }

    /// <summary>The checkpoints of the node if they are whole, else null.</summary>
    public WholeCheckpoint? Whole { get; init; }

    /// <summary>Number of pages of balances if accounts are in memory and checkpoints hold changes, else 0.</summary>
    public double Pages { get; init; }

    /// <summary>A checkpoint begins early after this many transactions, because their changes fill half of the write buffers.</summary>
    public double CheckpointTransactionsMax { get; init; } = double.PositiveInfinity;

    /// <summary>How many transactions fill level 0 with accounts, so that its files are merged; 0 unless accounts are on disk.</summary>
    public double TransactionsPerMerge { get; init; }

    /// <summary>The costs of records, which the other figures include; null if the node keeps none.</summary>
    public RecordStore? Records { get; init; }

    /// <summary>The same store without the costs of its <see cref="Records"/>; null if it has none.</summary>
    internal StoreModel? WithoutRecords { get; init; }

    /// <summary>Bytes written to files per byte of state, without the store's own log.</summary>
    public double WriteAmplification => FlushedPerByte + MergedPerByte;

    /// <summary>Blocks that a transaction reads from disk.</summary>
    public double DiskReadsPerTransaction => ReadsPerTransaction * (1 - HitRatio) * BlocksPerMiss;

    /// <summary>Bytes that applying a transaction reads from disk.</summary>
    public double DiskBytesReadPerTransaction => DiskReadsPerTransaction * BlockBytesOnDisk;

    /// <summary>Bytes that the store's log, flushes and compactions write to disk for a transaction that is alone in its
    /// checkpoint.</summary>
    public double DiskBytesWrittenPerTransaction => StateBytesPerTransaction * (LoggedPerByte + WriteAmplification);

    /// <summary>Bytes that compactions read from disk per transaction.</summary>
    public double DiskBytesMergedPerTransaction => StateBytesPerTransaction * MergedPerByte * MergeReadShare;

    /// <summary>All bytes that a transaction moves to and from the disk of one node, including the log. A disk of bandwidth B that is
    /// shared by n nodes with the same log limits the rate to B / (n times this).</summary>
    public double DiskBytesPerTransaction =>
        LogBytesPerTransaction + DiskBytesReadPerTransaction + DiskBytesWrittenPerTransaction + DiskBytesMergedPerTransaction;

    /// <summary>CPU seconds of applying a transaction whose accounts were looked up.</summary>
    public double ApplyCpuSecondsPerTransaction => ApplyNs * SecondsPerNanosecond;

    /// <summary>CPU seconds of looking up the accounts of a transaction, while checkpoints follow each other without a break.</summary>
    public double ReadCpuSecondsPerTransaction => ReadCpuNsAt(CheckpointTransactionsMax) * SecondsPerNanosecond;

    /// <summary>CPU seconds of compactions per transaction. They use the container's cores in addition to all other work.</summary>
    public double MergeCpuSecondsPerTransaction => StateBytesPerTransaction * MergeCpuPerByteNs * SecondsPerNanosecond;

    /// <summary>Seconds that all threads of the store together need for the accounts of a transaction, if disk and cores are otherwise
    /// idle.</summary>
    public double ReadSecondsPerTransaction =>
        (ReadCpuSecondsPerTransaction + (DiskReadsPerTransaction * ReadLatencyNs * SecondsPerNanosecond)) / ReadThreads;

    /// <summary>Seconds from one executed transaction to the next, if their accounts are at hand.</summary>
    public double ExecuteSecondsPerTransaction => Execution.NsOn(Parallelism) * SecondsPerNanosecond;

    /// <summary>Seconds from one applied transaction to the next. The rate of a node is at most 1 / this, however many cores it has.
    /// Accounts of one group of batches are looked up while another group is applied.</summary>
    public double ApplySecondsPerTransaction => Math.Max(ExecuteSecondsPerTransaction, ReadSecondsPerTransaction);

    /// <summary>How many threads share a request for accounts, if the store has that many; at least 1.</summary>
    /// <param name="lookups">The accounts; not negative.</param>
    /// <param name="batches">The batches that name them; at least 1.</param>
    public static int LookupThreads(int lookups, int batches) =>
        Math.Max(lookups / LookupsPerThread, Math.Clamp(lookups / GroupLookupsPerThread, 1, batches));

    /// <summary>The share of the accounts named by further transactions that need a lookup.</summary>
    /// <param name="held">How many transactions were applied since the last durable checkpoint began; not negative.</param>
    /// <param name="transactions">How many transactions follow; not negative.</param>
    /// <returns>From 0 to 1.</returns>
    public double LookupShare(double held, double transactions)
    {
        if (WithoutRecords is { } accounts && ReadsPerTransaction > 0)
        {
            double ofAccounts = accounts.ReadsPerTransaction * accounts.LookupShare(held, transactions);
            return (ofAccounts + Records!.Lookups(held, transactions)) / ReadsPerTransaction;
        }
        return transactions * WritesPerTransaction is > 0 and < double.PositiveInfinity
            ? Touched?.NewShare(held * WritesPerTransaction, transactions * WritesPerTransaction) ?? 1 : 1;
    }

    /// <summary>Lookups per transaction, at least: a node holds the accounts of two checkpoints at most.</summary>
    /// <param name="transactions">How many transactions a checkpoint has; not negative.</param>
    public double LookupsAt(double transactions) => ReadsPerTransaction * LookupShare(transactions, transactions);

    /// <summary>CPU time of looking up the accounts of a transaction, nanoseconds.</summary>
    /// <param name="transactions">How many transactions a checkpoint has; not negative.</param>
    public double ReadCpuNsAt(double transactions) => (LookupsAt(transactions) * ReadCpuNs) + (DiskReadsPerTransaction * MissCpuNs);

    /// <summary>Bytes of state in a checkpoint. An account that changed several times is written once.</summary>
    /// <param name="transactions">How many transactions were applied since the last checkpoint; not negative.</param>
    public double ChangedBytes(double transactions) =>
        WithoutRecords is { } accounts ? accounts.ChangedBytes(transactions) + Records!.ChangedBytes(transactions)
        : Pages > 0 ? Pages * BlockBytes * (1 - DeterministicMath.Exp(-transactions * StateBytesPerTransaction / BlockBytes / Pages))
        : transactions * StateBytesPerTransaction * (Touched?.FirstShare(transactions * WritesPerTransaction) ?? 1);

    /// <summary>CPU time of a checkpoint, nanoseconds.</summary>
    /// <param name="costs">The costs of the node.</param>
    /// <param name="transactions">How many transactions were applied since the last checkpoint; not negative.</param>
    public double CheckpointNs(NodeCosts costs, double transactions)
    {
        ArgumentNullException.ThrowIfNull(costs);
        if (WithoutRecords is { } accounts)
            return accounts.CheckpointNs(costs, transactions) + Records!.CheckpointNs(costs, transactions);
        double perByte = Pages > 0 ? costs.Of(NodeCost.CheckpointPerByte)
            : StateBytesPerTransaction > 0 ? costs.Of(NodeCost.StoreWritePerAccount) * WritesPerTransaction / StateBytesPerTransaction : 0;
        return costs.Of(NodeCost.CheckpointConstant) + (perByte > 0 ? perByte * ChangedBytes(transactions) : 0);
    }

    /// <summary>Size of a checkpoint, relative to what its transactions would write if each were alone.</summary>
    /// <param name="transactions">How many transactions were applied since the last checkpoint; counts as at least 1.</param>
    /// <returns>Above 0, at most 1.</returns>
    public double SharedWrites(double transactions) => StateBytesPerTransaction == 0 ? 1
        : ChangedBytes(Math.Max(1, transactions)) / (Math.Max(1, transactions) * StateBytesPerTransaction);

    /// <summary>The store of each node in a container.</summary>
    /// <param name="experiment">Supplies storage settings, costs, accounts and transactions.</param>
    /// <param name="container">The container; its nodes share cache and write buffers.</param>
    public static StoreModel Of(ExperimentDefinition experiment, Container container) =>
        Of(experiment, container, experiment.Workload.Accounts.Existing);

    /// <summary>The store of each node in a container, if only a part of the accounts exists.</summary>
    /// <param name="experiment">Supplies storage settings, costs, accounts and transactions.</param>
    /// <param name="container">The container; its nodes share cache and write buffers.</param>
    /// <param name="existing">The part of the accounts that exists, from 0 to 1.</param>
    public static StoreModel Of(ExperimentDefinition experiment, Container container, double existing) =>
        Of(experiment, container, existing, age: null);

    /// <summary>The store of each node in a container, at some time after it was created.</summary>
    /// <param name="experiment">Supplies storage settings, costs, accounts and transactions.</param>
    /// <param name="container">The container; its nodes share cache and write buffers.</param>
    /// <param name="existing">The part of the accounts that exists, from 0 to 1.</param>
    /// <param name="age">What the store has written; null if it has run for long.</param>
    public static StoreModel Of(ExperimentDefinition experiment, Container container, double existing, StoreAge? age) =>
        new StoreDerivation(experiment, container, existing, age).Model();

    /// <summary>Whether a checkpoint of so many transactions writes all accounts to a file.</summary>
    public bool WritesWhole(double transactions) => Whole is not null && Records?.Amends(transactions) != true;

    /// <summary>The part of the costs that accounts cause.</summary>
    public StoreModel OfAccounts() => WithoutRecords ?? this;
}
