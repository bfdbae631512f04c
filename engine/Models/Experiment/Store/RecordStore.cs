using Aurigraph.Applications.Records;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The costs of records in the state store of one node. <see cref="StoreModel"/> adds them to the costs of accounts.
/// <para>Reads: an existing record is among the recently written ones, or in a cached block, or its block is read from disk
/// (<see cref="RecordMisses"/>). The lookup of a new key reads a block only where a filter gives a false positive. Writes: a checkpoint
/// writes each changed record once, and so does a flush. Records count as data that does not compress.</para></summary>
public sealed class RecordStore
{
    /// <summary>RocksDB closes a block that is this full if the next row does not fit.</summary>
    private const double BlockFillMin = 0.9;

    /// <summary>Stands for any number of transactions, if they change so few records that these never make a checkpoint due.</summary>
    private const double TransactionsMax = 1e9;

    /// <summary>The ledger counts the bytes of records in whole numbers, so it may begin a checkpoint a little earlier.</summary>
    private const double DueShare = 0.95;

    private const int Halvings = 40;

    private readonly TouchedAccounts _touched;

    // The transactions whose records the cache of written records holds.
    private readonly double _cachedTransactions;

    // The numbers of accounts that so many transactions change; null if checkpoints are not whole, or cannot be amended.
    private readonly Func<double, double>? _changedWords;
    private readonly double _amendedWordsMax;

    /// <summary>Derives the costs.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="container">The container of the node.</param>
    /// <param name="load">The records of the scenario.</param>
    /// <param name="tree">The shape of the whole store.</param>
    /// <param name="cache">How the cache is divided.</param>
    /// <param name="flushBytes">What the node buffers before it flushes.</param>
    /// <param name="age">What the store has written; null if it has run for long.</param>
    internal RecordStore(
        ExperimentDefinition experiment, Container container, RecordLoad load, LeveledTree tree, RowCache cache, double flushBytes,
        StoreAge? age)
    {
        AccountPopularity popularity = experiment.Workload.Accounts.PopularityOfRecords((long)Math.Max(1, load.Count));
        (Load, _touched, IndexBlocks) = (load, new TouchedAccounts(popularity), cache.IndexBlocks);
        double waitingMax = Math.Min(ProcessBudget.StateBufferOf(experiment, container).Bytes, RecordLimits.ChangedBytesMax);
        CheckpointTransactionsMax = TransactionsThatChange(waitingMax / 2 / (load.WrittenRowBytes + RecordLimits.OverheadBytes));
        WaitingBytesPerTransaction = waitingMax / 2 / CheckpointTransactionsMax;
        (_changedWords, _amendedWordsMax) = (WholeCheckpoint.ChangedWords(experiment), WholeCheckpoint.AmendedWordsMax((long)waitingMax));

        double perCheckpoint = Math.Max(1, Changed(CheckpointTransactionsMax));
        double buffered = flushBytes / (load.WrittenRowBytes + StoreModel.BufferEntryBytes);
        TransactionsPerFlush = CheckpointTransactionsMax * Math.Max(1, buffered / perCheckpoint);
        FlushedShare = Math.Min(1, Math.Max(1, Changed(TransactionsPerFlush)) / Math.Max(buffered, perCheckpoint));

        double rowsPerBlock = Math.Ceiling(BlockFillMin * StoreModel.BlockBytes / load.RowBytes);
        BlockBytes = Math.Max(StoreModel.BlockBytes, rowsPerBlock * load.RowBytes);
        _cachedTransactions = Math.Min(CachedTransactions(experiment, container),
            age is { } young ? (young.Flushes * TransactionsPerFlush) + young.BufferedTransactions : double.PositiveInfinity);
        // On average, a write buffer is half full.
        double recent = Math.Max(TransactionsPerFlush / 2, _cachedTransactions);
        var misses = new RecordMisses(popularity, rowsPerBlock, Buffered: load.Changes * recent);
        double existing = load.Reads + load.Changes;
        // LevelDB reads through the page cache, which has the files that were just written.
        if (existing > 0 && experiment.Storage.Engine != StateEngine.LevelDb)
            misses = misses with { MovedShare = load.Changes / existing, MergeRate = MergesPerTransaction(tree) / existing };
        (double missed, double unbuffered) = (misses.With(cache.RecordShare), misses.With(cached: 0));
        double falsePositives = DeterministicMath.Pow(StoreModel.FilterErrorPerBit, experiment.Storage.BloomFilterBits);
        double inVain = load.Creates * falsePositives * (tree.RunsAbove + 1) * (1 - cache.RecordShare);
        Misses = (existing * missed) + Math.Min(load.Creates, inVain);
        Searched = (existing * unbuffered) + load.Creates;
        Blocks = (existing * missed * (1 + (falsePositives * tree.RunsAbove))) + inVain
            + (Searched * cache.IndexBlocks);
        // A deletion looks up an old record, which is no more likely to be cached than any other.
        Misses += load.Deletes * (1 - cache.RecordShare);
        Blocks += load.Deletes * (1 - cache.RecordShare + cache.IndexBlocks);
    }

    /// <summary>The records, and their load.</summary>
    public RecordLoad Load { get; }

    /// <summary>The records of a transaction whose lookup reads a block of data from disk.</summary>
    public double Misses { get; }

    /// <summary>The records of a transaction whose lookup searches table files.</summary>
    public double Searched { get; }

    /// <summary>All blocks that the records of a transaction read from disk; at least <see cref="Misses"/>.</summary>
    public double Blocks { get; }

    /// <summary>The blocks of filters and indexes that a lookup reads from disk, from 0 to 2.</summary>
    public double IndexBlocks { get; }

    /// <summary>The size of a block of records, bytes.</summary>
    public double BlockBytes { get; }

    /// <summary>A checkpoint begins early after so many transactions, because their records take half of the room for changes.</summary>
    public double CheckpointTransactionsMax { get; }

    /// <summary>The bytes of that room that a transaction takes on average.</summary>
    public double WaitingBytesPerTransaction { get; }

    /// <summary>How many transactions fill a write buffer.</summary>
    public double TransactionsPerFlush { get; }

    /// <summary>The share of the records in checkpoints that a flush writes, from 0 to 1. The others have newer values by then.</summary>
    public double FlushedShare { get; }

    /// <summary>The bytes that a transaction writes if it is alone in its checkpoint.</summary>
    public double BytesPerTransaction => Load.Written * Load.WrittenRowBytes;

    /// <summary>How many different records so many transactions write.</summary>
    public double Changed(double transactions) =>
        (transactions * (Load.Creates + Load.Deletes)) + _touched.Among(transactions * Load.Changes);

    /// <summary>The bytes of those records.</summary>
    public double ChangedBytes(double transactions) => Changed(transactions) * Load.WrittenRowBytes;

    /// <summary>The records of a transaction that need a lookup.</summary>
    /// <param name="held">How many transactions were applied since the last durable checkpoint began; not negative.</param>
    /// <param name="transactions">How many transactions follow; not negative.</param>
    public double Lookups(double held, double transactions) => Load.Creates + Load.Deletes + ((Load.Reads + Load.Changes)
        * (transactions * Load.Changes > 0 ? _touched.NewShare(Math.Max(held, _cachedTransactions) * Load.Changes,
            transactions * Load.Changes) : 1));

    /// <summary>Whether a checkpoint of so many transactions only amends the last whole checkpoint: its records have made it due, and few
    /// accounts have changed.</summary>
    public bool Amends(double transactions) =>
        transactions >= CheckpointTransactionsMax * DueShare && _changedWords?.Invoke(transactions) <= _amendedWordsMax;

    /// <summary>The rows of accounts in a checkpoint of so many transactions; 0 unless it <see cref="Amends"/> a whole one.</summary>
    public double AmendedRows(double transactions) => Amends(transactions) ? _changedWords!(transactions) : 0;

    /// <summary>CPU time of writing the records of a checkpoint of so many transactions, nanoseconds.</summary>
    public double CheckpointNs(NodeCosts costs, double transactions) =>
        Changed(transactions) * (costs.Of(NodeCost.StoreWritePerAccount) + (Load.WrittenRowBytes * costs.Of(NodeCost.CheckpointPerByte)))
        + (AmendedRows(transactions) * costs.Of(NodeCost.StoreWritePerAccount));

    private double CachedTransactions(ExperimentDefinition experiment, Container container)
    {
        double bytes = container.CacheIn(experiment.Storage).Bytes * StoreScale.Of(experiment, container).RecordCacheShare
            * StoreScale.RecordCacheFill * container.Processes / container.Nodes.Count;
        return bytes > 0 ? TransactionsThatChange(bytes / (Load.WrittenRowBytes + RecordLimits.OverheadBytes)) : 0;
    }

    /// <summary>How often merges replace a given block. In a small store, every merge of level 0 replaces all blocks.</summary>
    private double MergesPerTransaction(LeveledTree tree)
    {
        double replacedShare = tree.MergedPerByte * ChangedBytes(TransactionsPerFlush) / Math.Max(1, Load.StoredBytes);
        return Math.Min(replacedShare, 1.0 / LeveledTree.Level0Files) / TransactionsPerFlush;
    }

    private double TransactionsThatChange(double records)
    {
        (double low, double high) = (1, TransactionsMax);
        for (int i = 0; i < Halvings; i++)
        {
            double middle = Math.Sqrt(low * high);
            (low, high) = Changed(middle) < records ? (middle, high) : (low, middle);
        }
        return high;
    }
}
