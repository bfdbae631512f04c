using Aurigraph.Applications.Mixes;
using Aurigraph.Checkers;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients.Queries;
using Aurigraph.Worlds.Events;

namespace Aurigraph.Worlds.Recording;

/// <summary>Receives the events of all nodes of a run and passes them to the recorders and the safety monitor.</summary>
/// <remarks>Safety checks take time and memory of the machine that runs them, but do not affect the simulated run.</remarks>
public sealed class Recorder(IClock clock, RunWindow window, VotingConfiguration first, SafetySettings safety, Duration heartbeat)
    : INodeProbe
{
    private static readonly Duration MinStandstill = Duration.FromSeconds(1);

    private readonly bool _checks = safety.Checks;
    private CommitRecorder? _commits;
    private CatchUpRecorder? _catchUps;
    private LeadershipRecorder? _leadership;
    private TransactionRecorder? _transactions;
    private readonly EventTail _tail = new();
    private SafetyProbe? _safety;

    // The last events up to the first violation; null until there is one.
    private IReadOnlyList<RunEvent>? _beforeViolation;

    /// <summary>Records transactions.</summary>
    public TransactionRecorder Transactions => _transactions ??= new TransactionRecorder(window, Standstills);

    /// <summary>Records queries of balances.</summary>
    public QueryRecorder Queries => field ??= new QueryRecorder(window, Commits);

    /// <summary>The phases of queries, which only a simulation knows.</summary>
    internal WaitRecorder QueryWaits { get; } = new(WaitPhase.Request);

    /// <summary>The kinds of transactions to tell apart; null for none.</summary>
    public TransactionMix? Mix { get; init; }

    /// <summary>Records each kind of transaction; null without a <see cref="Mix"/>.</summary>
    public KindRecorder? Kinds => Mix is null ? null : field ??= new KindRecorder(window, Mix);

    /// <summary>Records what became of executed transactions.</summary>
    internal OutcomeRecorder Outcomes { get; } = new();

    /// <summary>Records standstills.</summary>
    public StandstillRecorder Standstills { get; } = new(heartbeat);

    /// <summary>Records batches.</summary>
    public BatchRecorder Batches { get; } = new(window);

    /// <summary>Records how long the log writes of validators take.</summary>
    public LogWriteRecorder LogWrites { get; } = new(window);

    /// <summary>The time for which a leader collects entries for an append.</summary>
    public Duration AppendDelay
    {
        get => Transactions.AppendWaits.Delay;
        init => Transactions.AppendWaits.Delay = Standstills.AppendDelay = value;
    }

    /// <summary>Records leaders and elections.</summary>
    public LeadershipRecorder Leadership => _leadership ??= new LeadershipRecorder(window, Members, Standstills);

    /// <summary>Records the progress of log entries.</summary>
    public CommitRecorder Commits => _commits ??= new CommitRecorder(window, Members, Transactions, Standstills);

    /// <summary>Finds nodes that do not catch up.</summary>
    public CatchUpRecorder CatchUps => _catchUps ??= new CatchUpRecorder(window, Commits);

    /// <summary>Finds committed entries that no node has any more.</summary>
    public HistoryRecorder History { get; } = new();

    /// <summary>The balances after the latest entry that any node has applied to its accounts; null in a run without accounts.</summary>
    public BalancesChanged? LatestBalances { get; private set; }

    /// <summary>Tracks the members of the cluster.</summary>
    public MembershipRecorder Members { get; } = new(first.Voters, first.Rule);

    /// <summary>Records acknowledged batches, to compare them with the log.</summary>
    public AcknowledgementAudit Acknowledgements { get; } = new();

    /// <summary>Checks the safety properties.</summary>
    public SafetyMonitor Safety { get; } = new(first, safety.HasSeparateBodies);

    /// <summary>Names of the checked safety properties; empty if checks are off.</summary>
    public IReadOnlyList<string> Checked => _checks ? [.. SafetyMonitor.Properties, .. Audited] : [];

    /// <summary>Names of further properties that an audit after the run has checked.</summary>
    public ICollection<string> Audited { get; } = [];

    /// <summary>Per node, the time for which its window or cap held work back.</summary>
    public SortedDictionary<NodeId, WindowClock> Windows { get; } = [];

    /// <summary>Per node, the time for which it could not apply entries because its state store accepted no more writes.</summary>
    public SortedDictionary<NodeId, WindowClock> Stalls { get; } = [];

    /// <summary>The clients that wait for the results of transactions; null if there are none.</summary>
    public ITransactionClients? Clients { get; set; }

    /// <summary>Receives every event; null for none.</summary>
    public IEventLog? Log { get; init; }

    /// <inheritdoc/>
    public bool WantsMessages => true;

    /// <inheritdoc/>
    public bool WantsSentMessages => Log is { WantsSentMessages: true };

    /// <summary>Raised when a node has stopped because of a broken invariant.</summary>
    public event Action<NodeId>? NodeStopped;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        VirtualTime now = clock.Now;
        Log?.Add(now, nodeEvent);
        if (nodeEvent is MessageSent)
            return; // Raised only for logs, so nothing else may depend on it.
        if (nodeEvent is Queried queried)
        {
            Queries.On(queried, now);
            return; // Queries change nothing, so they would only displace the events that explain a failure.
        }
        _tail.Add(now, nodeEvent);
        if (nodeEvent is MessageReceived)
            return; // The most frequent event explains the others; no figure or check depends on it.
        if (RecordLoad(nodeEvent, now))
            return;
        Record(nodeEvent, now);
        History.On(nodeEvent);
        if (_checks)
            (_safety ??= new SafetyProbe(Safety)).On(nodeEvent);
        if (_beforeViolation is null && Safety.IsViolated)
            _beforeViolation = _tail.Events();
    }

    /// <summary>Returns the events that explain why the run went wrong: the last ones before the first violation, or those around the start
    /// of the standstill in which the run ended. Otherwise empty.</summary>
    /// <param name="end">The end of the run.</param>
    public IReadOnlyList<RunEvent> Explanation(VirtualTime end)
    {
        if (_beforeViolation is not null)
            return _beforeViolation;
        if (Safety.Violations.Count > 0)
            return _tail.Events();
        bool endsInStandstill = Standstills.Spans(end, MinStandstill) is [.., var last] && last.EndMs >= end.Milliseconds;
        return endsInStandstill ? _tail.AroundStandstill() : [];
    }

    /// <summary>Records the arrival of transactions, on which no safety check depends. Returns false for other events.</summary>
    private bool RecordLoad(NodeEvent nodeEvent, VirtualTime now)
    {
        switch (nodeEvent)
        {
            case Submitted submitted:
                Transactions.OnSubmitted(submitted.Group);
                return true;
            case Resubmitted again:
                Transactions.OnResubmitted(again.Group);
                return true;
            case Retried retry:
                Transactions.OnRetried(retry);
                return true;
            case Admitted admitted:
                if (!Standstills.IsWaiting)
                    _tail.MayStandStill();
                Transactions.OnAdmitted(admitted.Node, admitted.Transactions, now);
                return true;
            case Rejected rejected:
                Transactions.OnRejected(rejected, now);
                Clients?.OnRejected(rejected.Node, rejected.Group, rejected.Transactions, rejected.Reason);
                return true;
            default:
                return false;
        }
    }

    private void Record(NodeEvent nodeEvent, VirtualTime now)
    {
        switch (nodeEvent)
        {
            case Applied applied:
                CatchUps.OnApplied(applied.Index, now);
                Commits.OnApplied(applied.Node, applied.Index, applied.Reference, applied.StateHash, now);
                break;
            case BatchClosed closed:
                Batches.OnClosed(closed.Batch, closed.Cause, now);
                Standstills.OnUnbatchedWork(now);
                break;
            case BatchFinal final:
                OnFinal(final, now);
                break;
            case Proposed proposed:
                Commits.OnProposed(proposed.Index, now);
                Transactions.AppendWaits.OnProposed(proposed.Node, now);
                break;
            case Committed committed:
                Commits.OnCommitted(committed.Node, committed.IsLeader, committed.Entries, now);
                Acknowledgements.OnCommitted(committed.Entries);
                break;
            case WindowBlocked window:
                Clock(Windows, window.Node).Set(window.IsBlocked, now);
                break;
            case ApplyStalled stall:
                Clock(Stalls, stall.Node).Set(stall.IsStalled, now);
                break;
            case LeaderChanged view:
                Leadership.OnView(view.Node, view.Term, view.Leader, now);
                Standstills.OnDisruption(now);
                break;
            case FaultBegan or FaultEnded:
                CatchUps.OnDisruption();
                Standstills.OnDisruption(now);
                break;
            case SnapshotRestored { State: var state }:
                Commits.OnRestored(nodeEvent.Node, state.Applied, state.Hash, now);
                CatchUps.OnRestored(nodeEvent.Node, now);
                Members.OnReached(nodeEvent.Node, state.Applied);
                break;
            case ConfigurationAdopted adopted:
                Members.OnConfigurationAdopted(adopted.Index, adopted.Configuration);
                Members.OnReached(adopted.Node, adopted.Index);
                break;
            case DiskGenerationBegan began:
                Members.OnDiskGeneration(began.Node, began.DiskGeneration);
                break;
            case NodeDied:
                OnDied(nodeEvent.Node, now);
                break;
            case NodeFailed failed:
                Safety.Failed(failed.Node, failed.Cause.Message);
                NodeStopped?.Invoke(failed.Node);
                break;
            default:
                RecordLog(nodeEvent, now);
                break;
        }
    }

    private void OnFinal(BatchFinal final, VirtualTime now)
    {
        _tail.MayStandStill();
        Transactions.OnFinal(final.Node, final.Batch, final.Stamp, now);
        Kinds?.OnFinal(final.Batch.Groups, now);
        Commits.OnFinal(final.Batch);
        Acknowledgements.OnFinal(final.Batch.Reference!);
        Clients?.OnFinal(final.Node, final.Batch.Groups);
    }

    private void RecordLog(NodeEvent nodeEvent, VirtualTime now)
    {
        if (nodeEvent is LogAppended appended)
        {
            LogWrites.OnAppended(appended.Node, appended.Entries[^1].Index, now);
            Transactions.AppendWaits.OnEnded(appended.Node, now);
        }
        else if (nodeEvent is Durable durable)
        {
            LogWrites.OnDurable(durable.Node, durable.Entries[^1].Index, now);
        }
        else if (nodeEvent is Executed executed)
        {
            Outcomes.On(executed);
        }
        else if (nodeEvent is LogCompacted compacted)
        {
            Acknowledgements.OnCompacted(compacted.UpTo);
        }
        else if (nodeEvent is Restarted)
        {
            Commits.SetDown(nodeEvent.Node, isDown: false);
        }
        else if (nodeEvent is SnapshotSent sent)
        {
            CatchUps.OnSnapshotSent(sent.To, sent.Bytes, now);
        }
        else if (nodeEvent is SnapshotLacksRoom refused)
        {
            CatchUps.OnLackOfRoom(refused.Node, refused.LackingBytes);
        }
        else if (nodeEvent is BalancesChanged balances && balances.Index > (LatestBalances?.Index ?? LogIndex.Zero))
        {
            LatestBalances = balances;
        }
    }

    /// <summary>Admitted transactions of a dead node that are not final are abandoned.</summary>
    private void OnDied(NodeId node, VirtualTime now)
    {
        Standstills.OnDisruption(now);
        long abandoned = Transactions.OnDied(node, now);
        Clients?.OnAbandoned(node, abandoned);
        Leadership.OnDied(node, now);
        CatchUps.OnDisruption();
        Commits.SetDown(node, isDown: true);
        LogWrites.OnDied(node);
        Transactions.AppendWaits.OnEnded(node, now);
        Clock(Windows, node).Set(blocked: false, now);
        Clock(Stalls, node).Set(blocked: false, now);
    }

    private WindowClock Clock(SortedDictionary<NodeId, WindowClock> clocks, NodeId node)
    {
        if (!clocks.TryGetValue(node, out WindowClock? clock))
            clocks.Add(node, clock = new WindowClock(window));
        return clock;
    }
}
