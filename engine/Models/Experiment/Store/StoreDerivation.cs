using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Derives the <see cref="StoreModel"/> of each node in a container from a scenario.</summary>
internal sealed class StoreDerivation
{
    private const int BlockBytes = StoreModel.BlockBytes;

    /// <summary>The size of the transfers that a ledger with arbitrary nonces remembers, once it has executed that many.</summary>
    private const int RecentTransfersBytes = 8_192 * 32;

    /// <summary>What a block of RocksDB has for a row beside its key and value: a sequence number, three lengths and a share of the
    /// block's trailer, less the start of the key, which it has in common with the row before it.</summary>
    private const int RowOverheadBytes = 5;

    /// <summary>What RocksDB charges its cache for a block beside the content: the entry of the cache, and the object that reads the block.
    /// Measured as the growth of the cache's usage with each block.</summary>
    private const int CachedBlockOverheadBytes = 226;

    private readonly ExperimentDefinition _experiment;
    private readonly Container _container;
    private readonly double _existing;
    private readonly StoreAge? _age;
    private readonly double _bufferedPerByte;
    private readonly WholeCheckpoint? _whole;
    private readonly RecordLoad? _records;
    private readonly LeveledTree _tree;
    private readonly BufferedReads? _buffered;
    private readonly RowCache _cache;
    private readonly StoreScale _scale;

    /// <summary>Prepares the derivation, if a part of the accounts exists, from 0 to 1. A store without an age has run for long.</summary>
    public StoreDerivation(ExperimentDefinition experiment, Container container, double existing, StoreAge? age)
    {
        (_experiment, _container, _existing, _age) = (experiment, container, existing, age);
        (_whole, _records) = (WholeCheckpoint.Of(experiment, container), Executes ? RecordLoad.Of(experiment) : null);
        _scale = StoreScale.Of(experiment, container);
        double recordBytes = _records?.StoredBytes ?? 0, entry = _records?.WrittenRowBytes ?? AccountEntryBytes;
        _bufferedPerByte = (entry + StoreModel.BufferEntryBytes) / entry;
        _tree = new LeveledTree(new ByteCount((long)(AccountBytes + recordBytes)),
            new ByteCount((long)(Share(container.WriteBuffer).Bytes * entry / (entry + StoreModel.BufferEntryBytes))));
        _buffered = BufferedReads.Of(experiment, container, (AccountBytes * Compression) + recordBytes);
        _cache = _buffered is { Share: var share } ? new RowCache(share, share, IndexBlocks: 0) : DividedCache();
    }

    private StorageSettings Storage => _experiment.Storage;

    private CostTable Costs => _experiment.Costs;

    private Accounts Accounts => _experiment.Workload.Accounts;

    private bool Executes => _container.Role != NodeRole.Slim;

    private bool StoresAccounts => Executes && Storage.Engine != StateEngine.Memory && _whole is null;

    private bool LooksUpAccounts => Executes && Storage.IsOnDisk;

    private double Compression => Storage.IsCompressed ? Costs.StoreCompressionRatio : 1;

    private double Pages => StoresAccounts && !LooksUpAccounts
        ? Math.Ceiling((double)Accounts.Count / StoreModel.AccountsPerPage) * Storage.UsedAccountBytes / sizeof(long) : 0;

    /// <summary>A transaction changes the page with the nonces of its signer, beside the pages with balances.</summary>
    private int NoncePages => Storage.Nonces == NonceRule.Ordered ? 1 : 0;

    private double AccountBytes => LooksUpAccounts ? Storage.DataSize.Bytes * _existing : Pages * BlockBytes;

    private double AccountEntryBytes => LooksUpAccounts ? Storage.AccountSize : BlockBytes;

    /// <summary>The upper levels have at most what was flushed into them.</summary>
    private double UpperShare => _age is not { FlushedBytes: var flushed } ? _tree.UpperShare
        : Math.Min(_tree.UpperShare, flushed / Math.Max(1, AccountBytes + (_records?.StoredBytes ?? 0)));

    private double RunsAbove => Math.Min(_tree.RunsAbove, _age?.Flushes ?? int.MaxValue);

    private double AccountReads => LooksUpAccounts ? Costs.StoreReadsPerTransaction * _experiment.Workload.AccountsInTransfers.Named : 0;

    private double FlushBytes => Share(Storage.FlushSize(_container)).Bytes;

    /// <summary>Validators store log and bodies, and slim nodes archive the committed stream if they follow all of it.</summary>
    private bool Logs => _container.Role == NodeRole.Validator || DiskFootprint.Archives(_container);

    /// <summary>The model.</summary>
    public StoreModel Model() => WithOpening(_records is null ? OfAccounts()
        : WithRecords(OfAccounts(), new RecordStore(_experiment, _container, _records, _tree, _cache, FlushBytes, _age)));

    private static double Mean(double first, double firstWeight, double second, double secondWeight) =>
        firstWeight + secondWeight > 0 ? ((first * firstWeight) + (second * secondWeight)) / (firstWeight + secondWeight) : first;

    /// <summary>What rows of one size take in the cache, with the overheads of rows and blocks.</summary>
    private static CachedRows Cached(double bytes, double rowBytes, double lookups)
    {
        double perByte = (1 + (RowOverheadBytes / rowBytes)) * (1 + (CachedBlockOverheadBytes / Math.Max(BlockBytes, rowBytes)));
        return new CachedRows(bytes * perByte, rowBytes * perByte, lookups);
    }

    private ByteCount Share(ByteCount ofProcess) => new(ofProcess.Bytes * _container.Processes / _container.Nodes.Count);

    private RowCache DividedCache()
    {
        double levels = 1 + UpperShare;
        return RowCache.Of(Share(_container.CacheIn(Storage)).Bytes * (1 - _scale.RecordCacheShare), Storage.BloomFilterBits,
            LooksUpAccounts ? Cached(AccountBytes * levels, Storage.AccountSize, AccountReads) : default,
            _records is null ? default : Cached(_records.StoredBytes * levels, _records.RowBytes, _records.Named));
    }

    /// <summary>The bytes that flushes and merges write for a byte of checkpoints.</summary>
    /// <param name="compression">The size of data on disk, relative to its size in memory.</param>
    /// <param name="flushedShare">The share of the checkpoints' rows that have no newer value when they are flushed.</param>
    private (double Flushed, double Merged) Amplification(double compression, double flushedShare) => Storage.WriteAmplification is { } all
        ? (Math.Min(all, compression), all - Math.Min(all, compression))
        : (compression * flushedShare, _tree.MergedPerByte * compression * flushedShare);

    private StoreModel OfAccounts()
    {
        var popularity = new AccountPopularity(Accounts.Count, Accounts.Zipf);
        var touched = new TouchedAccounts(popularity);
        // A flush writes each account or page once, however often the buffer holds it.
        double notBuffered = LooksUpAccounts ? touched.FirstShare(FlushBytes / (Storage.AccountSize + StoreModel.BufferEntryBytes))
            : StoresAccounts ? Math.Min(1, AccountBytes / Math.Max(1, FlushBytes)) : 1;
        (double flushed, double merged) = Amplification(Compression, notBuffered);
        (double named, double written) = _experiment.Workload.AccountsInTransfers;
        ExecutionModel execution = Executes ? ExecutionModel.Of(_experiment) : default;
        // Accounts fill their blocks evenly; an account that is larger than a block has a block of its own.
        double cached = !LooksUpAccounts ? 1
            : CheApproximation.HitRatio(popularity, Math.Max(1, BlockBytes / Storage.AccountSize), _cache.AccountShare);
        double searched = LooksUpAccounts && _age is { Flushes: 0, BufferedTransactions: var buffered }
            ? touched.NextIsNew(buffered * Costs.StoreReadsPerTransaction * written) : notBuffered;
        double missed = _existing * searched * (1 - cached);
        return new StoreModel
        {
            HasStore = StoresAccounts,
            OffersCachedLookups = Storage.Engine == StateEngine.RocksDb,
            HitRatio = 1 - missed,
            ReadsPerTransaction = AccountReads,
            WrittenShare = named > 0 ? written / named : 1,
            BlocksPerMiss = 1 + (DeterministicMath.Pow(StoreModel.FilterErrorPerBit, Storage.BloomFilterBits) * RunsAbove)
                + (missed > 0 ? _cache.IndexBlocks * searched / missed : 0),
            BlockBytesOnDisk = _buffered?.MissBytes ?? (BlockBytes * Compression),
            MergeReadShare = 1 - (_buffered?.Share ?? 0),
            StateBytesPerTransaction = !StoresAccounts || (_records is not null && written == 0) ? 0
                : LooksUpAccounts ? _experiment.StateBytesPerTransaction.Bytes
                : Math.Max(1, (Costs.StoreReadsPerTransaction * written) + NoncePages) * BlockBytes,
            LoggedPerByte = StoresAccounts ? 1 : 0,
            RecentBytes = Executes && Costs is { Node.IsStated: true, Software: null } && Storage.Nonces != NonceRule.Ordered
                ? RecentTransfersBytes : 0,
            BufferedPerByte = _bufferedPerByte,
            FlushBytes = FlushBytes,
            FlushedPerByte = flushed,
            MergedPerByte = merged,
            MergeCpuPerByteNs = merged / Compression * Costs.StoreMergePerByteNs,
            FlushCpuPerByteNs = flushed * Costs.Node.Of(NodeCost.FlushPerByte),
            Sharing = Costs.Node.IsStated ? _container.Nodes.Count / _container.Processes : 1,
            MergeThreads = _scale.MergeThreads,
            FlushThreads = Costs.Node.IsStated ? _scale.FlushThreads : 1,
            SlowdownBytes = Share(_container.WriteBuffer),
            LogBytesPerTransaction = Logs ? _experiment.TransactionBytes : 0,
            ApplyNs = execution.TotalNs,
            Execution = execution,
            ReadCpuNs = Costs.StoreReadCpuNs,
            MissCpuNs = Costs.StoreMissCpuNs,
            ReadLatencyNs = Costs.DiskReadLatency.Nanoseconds,
            ReadAhead = Math.Max(1, Costs.StoreReadAhead),
            ReadThreads = _experiment.Workload.Mix is null ? 0 : Math.Max(1, Costs.StoreReadAhead),
            Parallelism = Math.Max(1, Math.Min(_experiment.ApplyParallelism, Math.Min(_container.WholeCores, _container.Threads))),
            Touched = LooksUpAccounts ? touched : null,
            TransactionsPerMerge = LooksUpAccounts && Costs.StoreReadsPerTransaction * written is > 0 and var writes
                ? LeveledTree.Level0Files * FlushBytes / (AccountEntryBytes + StoreModel.BufferEntryBytes) / writes : 0,
            Pages = Pages,
            Whole = _whole,
            CheckpointTransactionsMax = _whole is not null ? double.PositiveInfinity : ProcessBudget
                .StateBufferOf(_experiment, _container).Bytes / 2.0 / Math.Max(1, _experiment.StateBytesPerTransaction.Bytes),
        };
    }

    /// <summary>A lookup that passes the write buffers finds its file closed as often as files are closed. It then reads the file's whole
    /// index and filter, in one request.</summary>
    private StoreModel WithOpening(StoreModel model)
    {
        double tables = StoreScale.TablesOf(_experiment, _container), closed = 1 - (_scale.OpenFiles / Math.Max(1, tables));
        if (closed <= 0 || model.HitRatio >= 1)
            return model;
        var table = new CachedRows(StoreScale.TableBytes(_experiment, _container), _records?.RowBytes ?? Storage.AccountSize, 0);
        double openings = closed * (model.Records is { } records ? records.Searched + model.OfAccounts().ReadsPerTransaction
            : model.ReadsPerTransaction);
        return model with
        {
            ClosedShare = closed,
            BlocksPerMiss = model.BlocksPerMiss * (1 + (openings / model.DiskReadsPerTransaction)),
            BlockBytesOnDisk =
                Mean(model.BlockBytesOnDisk, model.DiskReadsPerTransaction, RowCache.IndexBytes(table, Storage.BloomFilterBits), openings),
        };
    }

    /// <summary>Figures per byte are weighted by the bytes of a full checkpoint, and figures per block by the blocks.</summary>
    private StoreModel WithRecords(StoreModel accounts, RecordStore records)
    {
        double transactions = Math.Min(accounts.CheckpointTransactionsMax, records.CheckpointTransactionsMax);
        (double accountBytes, double recordBytes) = (accounts.ChangedBytes(transactions), records.ChangedBytes(transactions));
        (double flushed, double merged) = Amplification(compression: 1, records.FlushedShare);
        double PerByte(double ofAccounts, double ofRecords) => Mean(ofAccounts, accountBytes, ofRecords, recordBytes);

        double reads = accounts.ReadsPerTransaction + records.Load.Named;
        double misses = (accounts.ReadsPerTransaction * (1 - accounts.HitRatio)) + records.Misses;
        double blockBytes = Mean(accounts.BlockBytesOnDisk, accounts.DiskReadsPerTransaction,
            Math.Max(records.BlockBytes, _buffered?.MissBytes ?? 0), records.Blocks);
        double? measuredNs = Costs.MergePerRecordByteNs(records.Load.WrittenRowBytes);
        (double mergeNs, double flushNs) = (Costs.StoreMergePerByteNs, Costs.Node.Of(NodeCost.FlushPerByte));
        (double mergeFactor, double flushFactor) = (FactorOn(mergeNs), FactorOn(flushNs));
        double FactorOn(double ofAccountsNs) => measuredNs is { } ofRecords && ofAccountsNs > 0 ? ofRecords / ofAccountsNs : 1;
        double perMerge = LeveledTree.Level0Files * records.TransactionsPerFlush;
        return accounts with
        {
            Records = records,
            WithoutRecords = accounts,
            HasStore = true,
            ReadsPerTransaction = reads,
            HitRatio = reads > 0 ? 1 - (misses / reads) : 1,
            WrittenShare = reads > 0 ? (accounts.WritesPerTransaction + records.Load.Written) / reads : 1,
            BlocksPerMiss = misses > 0 ? (accounts.DiskReadsPerTransaction + records.Blocks) / misses : 1,
            BlockBytesOnDisk = blockBytes,
            MissCpuNs = accounts.MissCpuNs + (Math.Max(0, blockBytes - BlockBytes) * Costs.HashPerByteNs),
            StateBytesPerTransaction = accounts.StateBytesPerTransaction + records.BytesPerTransaction,
            LoggedPerByte = 1,
            FlushedPerByte = PerByte(accounts.FlushedPerByte, flushed),
            MergedPerByte = PerByte(accounts.MergedPerByte, merged),
            MergeCpuPerByteNs = PerByte(accounts.MergeCpuPerByteNs, merged * mergeFactor * mergeNs),
            FlushCpuPerByteNs = PerByte(accounts.FlushCpuPerByteNs, flushed * flushFactor * flushNs),
            CostFactors = (PerByte(1, flushFactor), PerByte(1, mergeFactor)),
            TransactionsPerMerge = accounts.TransactionsPerMerge > 0 ? Math.Min(accounts.TransactionsPerMerge, perMerge) : perMerge,
            CheckpointTransactionsMax = transactions,
        };
    }
}
