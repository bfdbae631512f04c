using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Follows what a real process holds in memory while load passes through it, within its <see cref="ProcessBudget"/>. Pure. The
/// simulation prices the parts, and calibration finds their prices from live runs.
/// <para>Each node's cache fills with the blocks that its lookups touch. A write buffer fills with checkpoints, and is emptied when it is
/// full.</para>
/// <para>Garbage: a collection of new objects moves the bodies in hand to an older generation, where they die and wait for a full
/// collection. So it grows with collections times the size of a batch, and levels off. At high rates, all bodies that are not final yet
/// are moved, so a second part grows with their bytes per second. The model gives the upper envelope.</para>
/// <para>Not modelled: a node that lags applies later than the others, and a snapshot is a copy of the balances.</para></summary>
public sealed class ProcessFootprint
{
    // Garbage has reached 63 % of its most after these many bytes of bodies in hand at collections, and these many applied transactions.
    // Both were chosen to fit the reference networks, whose error hardly depends on them.
    private const double BodyGarbageBytes = 1_000_000;
    private const double LedgerGarbageTransactions = 30_000;

    /// <summary>Transactions become final in bursts, so the rate of bodies is a moving mean. Its time is a guess.</summary>
    private const double BodyRateSeconds = 3;

    /// <summary>An origin also holds its own transactions as they arrived, and in their batch.</summary>
    private const int OriginCopies = 2;

    /// <summary>Beside the write buffer, a checkpoint is in the ledger, in a batch of the store and in the store's log.</summary>
    private const int CheckpointCopies = 3;

    /// <summary>A log is compacted when it has a quarter more entries than it retains.</summary>
    private const double LogOverhang = 1.25;

    /// <summary>The runtime sizes the young generation at no less than this multiple of what survived its last collection
    /// (dotnet/runtime, <c>static_data_table</c> in gc.cpp).</summary>
    private const double YoungPerSurvivor = 9;

    private readonly ExperimentDefinition _experiment;
    private readonly StoreModel _store;
    private readonly double _transactionBytes;
    private readonly double _peers;

    /// <summary>The range of its young generation. The measured size of a process includes the smallest of all.</summary>
    private readonly (double Least, double Most) _youngBytes;
    private readonly bool _getsBodies;
    private readonly bool _keepsAccounts;

    /// <summary>The share of all transactions that one node admits.</summary>
    private readonly double _admittedShare;

    // Of one node: its write buffers together, and what one holds before it is flushed.
    private readonly double _buffersBytes;
    private readonly double _flushBytes;

    // Since the process started, for one node.
    private double _transactions;
    private double _recentTransactions;
    private double _promotedBytes;
    private (double Recent, double Highest) _bodyRate;
    private double _waitingBytesMax;
    private double _bufferedBytes;
    private double _flushedBytes;

    /// <summary>Begins with a process that has just started.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="container">The container of the process.</param>
    public ProcessFootprint(ExperimentDefinition experiment, Container container)
    {
        _experiment = experiment;
        _store = StoreModel.Of(experiment, container);
        Budget = ProcessBudget.Of(experiment, ProcessBudget.ProcessesOf(container).First());
        _transactionBytes = experiment.TransactionBytes;
        _peers = PeersOf(experiment, container);
        long young = NodeVariables.YoungBytes(container);
        _youngBytes = (young, experiment.Costs.Software is null ? NodeVariables.GrownYoungBytes(container) : young);
        _keepsAccounts = container.Role != NodeRole.Slim;
        if (container.Role == experiment.Workload.SubmitTo)
            _admittedShare = experiment.Workload.ToLeader ? 1 : 1.0 / experiment.Deployment.Nodes(container.Role).Count();
        _getsBodies = _keepsAccounts || container.Follow == StreamContent.Full;
        double share = Budget.StoreShare * container.Processes / container.Nodes.Count;
        _buffersBytes = (container.WriteBuffer * container.WriteBuffers).Bytes * share;
        _flushBytes = Math.Max(1, experiment.Storage.FlushSize(container).Bytes * share);
    }

    /// <summary>The limits of the process.</summary>
    public ProcessBudget Budget { get; }

    /// <summary>What a checkpoint of records adds to a write buffer beside them. Beside accounts, the fitted costs include it.</summary>
    private double RecentBytes => _store.Records is null ? 0 : _store.RecentBytes;

    /// <summary>Records that exist at the start have passed through all write buffers, and have been merged. The allocator keeps that
    /// memory.</summary>
    private double SetUpBytes => Math.Min(_store.Records?.Load.StoredBytes ?? 0, _buffersBytes + ProcessBudget.MergeBytes);

    /// <summary>Returns a footprint for another process of the same kind, at the same point of its life.</summary>
    public ProcessFootprint Copy() => (ProcessFootprint)MemberwiseClone();

    /// <summary>Lets a period pass. If no node runs, the process has ended, and the next one starts empty.</summary>
    /// <returns>The most that the process held in the period.</returns>
    public FootprintParts Advance(in ProcessLoad load)
    {
        int nodes = load.Nodes;
        if (nodes == 0)
        {
            (_transactions, _recentTransactions, _promotedBytes, _bufferedBytes, _flushedBytes) = (0, 0, 0, 0, 0);
            (_bodyRate, _waitingBytesMax) = (default, 0);
            return default;
        }
        _transactions += load.Transactions;
        double bodies = _getsBodies ? load.Transactions * _transactionBytes : 0;
        _promotedBytes += bodies * nodes / NodeCosts.CollectionBytes * bodies / Math.Max(1, load.Batches);
        (double checkpoint, double buffered) = Write(load);
        double queued = Math.Min(load.MempoolBytes / _transactionBytes, (double)Budget.OpenTransactions * nodes);
        double statuses = nodes * Statuses(load);
        return new FootprintParts
        {
            Nodes = nodes,
            Connections = nodes * _peers,
            LogEntries = Math.Min(load.LogEntries, ((LogOverhang * Budget.RetainedEntries) + (_store.Whole?.LogEntries ?? 0)) * nodes),
            QueuedTransactions = queued,
            Statuses = statuses,
            BodyGarbage = nodes * Filled(_promotedBytes / BodyGarbageBytes),
            BodyRate = nodes * HighestBodyRate(bodies * (1 + (OriginCopies * _admittedShare)), load.Seconds),
            LedgerGarbage = _keepsAccounts ? Filled(nodes * _transactions / LedgerGarbageTransactions) : 0,
            CopyBytes = ((queued + statuses) * _transactionBytes) + (CheckpointCopies * checkpoint * nodes)
                + (_youngBytes.Least - NodeCosts.CollectionBytes),
            YoungGrowthBytes = YoungGrowth(load.MempoolBytes + load.BodyBytes),
            StateBytes = StateBytes(nodes) + (nodes * Math.Min(_transactions, Budget.KeptOutcomes) * OutcomeMemory.StoredBytes),
            BufferBytes = nodes * buffered,
        };
    }

    private static double Filled(double ratio) => 1 - DeterministicMath.Exp(-ratio);

    /// <summary>Mean number of peers of a node. Origins send to every validator, and each subscriber is served by one node.</summary>
    private static double PeersOf(ExperimentDefinition experiment, Container container)
    {
        Deployment deployment = experiment.Deployment;
        int validators = deployment.Nodes(NodeRole.Validator).Count();
        if (container.Role == NodeRole.Validator)
        {
            int observers = deployment.Nodes(NodeRole.Slim).Count();
            double slim = experiment.Workload.SubmitTo == NodeRole.Slim ? observers
                : (double)Math.Min(observers, experiment.Observers.FanOut ?? observers) / validators;
            return validators - 1 + deployment.Nodes(NodeRole.Business).Count() + slim;
        }
        // In a tree, an observer has a parent and on average one child.
        return container.Role == NodeRole.Business || experiment.Workload.SubmitTo == NodeRole.Slim ? validators
            : experiment.Observers.FanOut is null ? 1 : 2;
    }

    /// <summary>Writes the checkpoints of a period.</summary>
    /// <returns>For one node: the size of a checkpoint, and the most that its write buffers held.</returns>
    private (double Checkpoint, double Buffered) Write(in ProcessLoad load)
    {
        if (!_store.HasStore)
            return (0, 0);
        // Transactions become final in bursts, so those of one interval between checkpoints are a moving mean.
        double intervals = load.Seconds / (StoreModel.CheckpointInterval.Seconds * _experiment.Live.Slowdown);
        _recentTransactions = (_recentTransactions * Math.Max(0, 1 - intervals)) + (load.Transactions / Math.Max(1, intervals));
        // A checkpoint begins when its time has come, or when the changes take half of what may wait for the disk.
        double bySize = Math.Min(_buffersBytes, Budget.StateBuffer.Bytes) / 2 / _experiment.StateBytesPerTransaction.Bytes;
        bySize = Math.Min(bySize, _store.Records?.CheckpointTransactionsMax ?? bySize);
        double transactions = Math.Max(1, Math.Min(_recentTransactions, bySize));
        double checkpoint = _store.ChangedBytes(transactions);
        if (_experiment.LooksUpState())
            checkpoint *= 1 + (StoreModel.BufferEntryBytes / (_store.Records?.Load.WrittenRowBytes ?? _experiment.Storage.AccountSize));
        double most = _bufferedBytes + ((checkpoint + RecentBytes) * load.Transactions / transactions);
        _bufferedBytes = most % _flushBytes;
        _flushedBytes += (most - _bufferedBytes) * checkpoint / Math.Max(1, checkpoint + RecentBytes);
        double held = load.FlushesWait ? _buffersBytes : Math.Min(most, _flushBytes);
        return (checkpoint, Math.Max(held, SetUpBytes));
    }

    /// <summary>Takes in the bodies of a period. A heap keeps the size that they once needed.</summary>
    private double HighestBodyRate(double bytes, double seconds)
    {
        double recent = (_bodyRate.Recent * Math.Max(0, 1 - (seconds / BodyRateSeconds))) + (bytes / Math.Max(seconds, BodyRateSeconds));
        _bodyRate = (recent, Math.Max(recent, _bodyRate.Highest));
        return _bodyRate.Highest;
    }

    /// <summary>Transactions that wait in a mempool or a batch survive collections. The heap then keeps its size.</summary>
    private double YoungGrowth(double waitingBytes)
    {
        _waitingBytesMax = Math.Max(_waitingBytesMax, waitingBytes);
        return Math.Clamp(YoungPerSurvivor * _waitingBytesMax, _youngBytes.Least, _youngBytes.Most) - _youngBytes.Least;
    }

    private double Statuses(in ProcessLoad load)
    {
        if (!_experiment.Workload.Protocol.Polls())
            return 0;
        double recent = _admittedShare * load.Transactions / Math.Max(1e-9, load.Seconds) * ProcessBudget.StatusRetention.Seconds;
        return Math.Min(_admittedShare * _transactions, Math.Clamp(recent, Budget.RememberedSubmissions, Budget.StatusesMax));
    }

    private double StateBytes(int nodes)
    {
        (StorageSettings storage, Accounts accounts) = (_experiment.Storage, _experiment.Workload.Accounts);
        if (!_keepsAccounts)
            return 0;
        if (_store.Touched is { } touched)
            return Math.Min(Budget.Cache.Bytes, nodes * (AccountBlockBytes(touched) + RecordBlockBytes()));
        double balances = _store.Whole is null ? (double)storage.UsedAccountBytes * accounts.Count
            : WholeCheckpoint.MemoryOf(accounts.Count, storage.Nonces).Bytes;
        return (balances * nodes) + Math.Min(Budget.Cache.Bytes, nodes * RecordBlockBytes());
    }

    /// <summary>Each lookup of a record counts as one of another block, until all blocks have been read.</summary>
    private double RecordBlockBytes() => _store.Records is not { Load: var load } records ? 0
        : Math.Min(_transactions * load.Named * records.BlockBytes, load.StoredBytes + _flushedBytes);

    private double AccountBlockBytes(TouchedAccounts touched)
    {
        (StorageSettings storage, Accounts accounts) = (_experiment.Storage, _experiment.Workload.Accounts);
        double untouched = 1 - (touched.Among(_transactions * _store.OfAccounts().ReadsPerTransaction) / accounts.Count);
        double perBlock = Math.Max(1, StoreModel.BlockBytes / storage.AccountSize);
        double read = storage.DataSize.Bytes * (1 - (untouched > 0 ? DeterministicMath.Pow(untouched, perBlock) : 0));
        return (read * accounts.Existing) + Math.Min(read, _flushedBytes);
    }
}
