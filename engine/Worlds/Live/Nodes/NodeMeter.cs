using Aurigraph.Applications.Mixes;
using Aurigraph.Live.Time;
using Aurigraph.Measurement;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Readiness;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>Collects the measurements that a node's own endpoints report. Counts start with its process. Thread-safe.</summary>
internal sealed class NodeMeter : INodeProbe
{
    private static readonly double[] Bounds =
        [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 20, 30, 60, 120, 300, 600, 1800, double.PositiveInfinity];

    private readonly Lock _gate = new();
    private readonly SortedDictionary<RejectionReason, long> _rejected = [];
    private readonly long[] _buckets = new long[Bounds.Length];
    private readonly LatencyHistogram _finality = new();
    private readonly OutcomeTally _outcomes = new();
    private double _finalitySum;
    private long _admitted;
    private long _final;
    private long _applied;
    private long _repeated;
    private UnarchivedKept? _unarchived;
    private long _dropped;
    private LogIndex _appliedIndex;
    private ulong _stateHash = StableHash.Empty;
    private ulong? _balancesHash;

    // Of the entry that is being applied. It is shown together with that entry's index.
    private ulong? _nextBalancesHash;

    /// <summary>Raised when an invariant is violated.</summary>
    public event Action<Exception>? Broken;

    /// <summary>Names the kinds of transactions; null if the load has only plain transfers.</summary>
    public TransactionMix? Mix { get; init; }

    /// <summary>Last applied index, and the state hash there.</summary>
    public (LogIndex Index, ulong Hash) State
    {
        get
        {
            lock (_gate)
                return (_appliedIndex, _stateHash);
        }
    }

    /// <summary>Transactions applied.</summary>
    public long AppliedTransactions
    {
        get
        {
            lock (_gate)
                return _applied;
        }
    }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case Admitted admitted:
                lock (_gate)
                    _admitted += admitted.Transactions;
                break;
            case Rejected rejected:
                lock (_gate)
                    _rejected[rejected.Reason] = _rejected.GetValueOrDefault(rejected.Reason) + rejected.Transactions;
                break;
            case BatchFinal final:
                OnFinal(final.Batch);
                break;
            case Executed executed:
                OnExecuted(executed);
                break;
            case BalancesChanged balances:
                lock (_gate)
                    _nextBalancesHash = balances.BalancesHash;
                break;
            case Applied applied:
                OnApplied(applied);
                break;
            case SnapshotRestored { State: var state }:
                OnRestored(state);
                break;
            case UnarchivedKept kept:
                lock (_gate)
                    (_unarchived, _dropped) = (kept, _dropped + kept.Dropped);
                break;
            case NodeFailed failed:
                Broken?.Invoke(failed.Cause);
                break;
            default:
                break;
        }
    }

    /// <summary>Sets the checkpoint that the node starts from.</summary>
    public void StartFrom(LedgerState state)
    {
        lock (_gate)
            (_appliedIndex, _stateHash) = (state.Applied, state.Hash);
    }

    /// <summary>Reads the measurements known here. The caller fills in the rest.</summary>
    public NodeReading Read(NodeId self, NodePosition position = default, Standing standing = default)
    {
        lock (_gate)
        {
            return new NodeReading
            {
                State = self.Role != NodeRole.Validator ? "observer"
                    : position.Leader == self ? "leader" : position.Leader.IsNone ? "candidate" : "follower",
                Term = position.Term.Value,
                Leader = position.Leader,
                CommitIndex = LogIndex.Max(position.Commit, _appliedIndex).Value,
                AppliedIndex = _appliedIndex.Value,
                Elections = position.Elections,
                StateHash = _stateHash.ToString("x16"),
                BalancesHash = _balancesHash?.ToString("x16"),
                TransactionsApplied = _applied,
                Outcomes = _outcomes.ByName(Mix),
                Admitted = _admitted,
                Final = _final,
                Rejected = _rejected.ToDictionary(r => r.Key.ToString().ToLowerInvariant(), r => r.Value),
                FinalityBuckets = Buckets(),
                FinalitySum = _finalitySum,
                FinalityP50 = _finality.Percentile(50)?.Milliseconds,
                FinalityP95 = _finality.Percentile(95)?.Milliseconds,
                FinalityP99 = _finality.Percentile(99)?.Milliseconds,
                Memory = new Dictionary<string, long>(),
                SentBytes = new Dictionary<string, long>(),
                ReceivedBytes = new Dictionary<string, long>(),
                WrittenBytes = 0,
                Unarchived = _unarchived,
                DroppedEntries = _dropped,
                Syncs = 0,
                RefusedConnections = new Dictionary<string, long>(),
                Unreachable = [],
                Up = [],
                IsReady = standing.NotReady is null,
                NotReady = standing.NotReady,
                Outdated = standing.Outdated,
                IsCutOff = standing.IsCutOff,
            };
        }
    }

    private void OnFinal(OriginBatch batch)
    {
        long now = MonotonicClock.Instance.Now.Nanoseconds;
        lock (_gate)
        {
            _final += batch.Count;
            foreach (TransactionGroup group in batch.Groups)
            {
                foreach (long scheduled in group.Scheduled)
                    Record(new Duration(Math.Max(0, now - scheduled)));
            }
        }
    }

    private void OnExecuted(Executed executed)
    {
        lock (_gate)
        {
            _repeated += executed.Repeated;
            if (executed.Outcomes is { } outcomes)
                _outcomes.Add(outcomes);
        }
    }

    private void OnRestored(LedgerState state)
    {
        lock (_gate)
            (_appliedIndex, _stateHash, _balancesHash, _nextBalancesHash) = (state.Applied, state.Hash, null, null);
    }

    private void OnApplied(Applied applied)
    {
        lock (_gate)
        {
            (_appliedIndex, _stateHash, _balancesHash) = (applied.Index, applied.StateHash, _nextBalancesHash);
            if (!applied.IsSkipped && applied.Reference is { } reference)
                _applied += reference.Count - _repeated;
            _repeated = 0;
        }
    }

    private void Record(Duration finality)
    {
        _finality.Record(finality);
        double seconds = finality.Seconds;
        _finalitySum += seconds;
        int bucket = 0;
        while (seconds > Bounds[bucket])
            bucket++;
        _buckets[bucket]++;
    }

    private (double UpperBound, long Count)[] Buckets()
    {
        var cumulative = new (double, long)[Bounds.Length];
        long sum = 0;
        for (int i = 0; i < Bounds.Length; i++)
            cumulative[i] = (Bounds[i], sum += _buckets[i]);
        return cumulative;
    }
}
