using Akka.Actor;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Snapshots;
using Aurigraph.Node.Streaming;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Members;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Runs a validator: passes messages and time to the consensus core and to the ordering rules around it, and carries out the
/// core's output. Decides nothing itself.</summary>
internal sealed class ReplicaActor : UntypedActor, ICoreEnvironment
{
    private static readonly Duration CheckInterval = Duration.FromMilliseconds(500);

    private readonly NodeSettings _settings;
    private readonly NodePorts _ports;
    private readonly NodeLink _link;
    private readonly IOrderingCore _core;
    private readonly CoreDriver _driver;
    private readonly BatchOrdering _ordering;
    private readonly MembershipPlanner _members;
    private readonly RecentBodies _recent;
    private readonly OrderingShell _shell;
    private readonly ClientOperations _operations;
    private readonly ReplicaLog _log;
    private readonly HistorySupply? _supply;
    private readonly StateTransfer _states;
    private readonly FinalityNotices _finality;
    private readonly StreamPublisher _stream;
    private readonly LedgerApplier _ledger;
    private readonly ApplyGate _applyGate;
    private readonly ActorTimer _checkTimer;

    // While it runs, the core's output waits for more references.
    private readonly ActorTimer _gathering;

    // Queued behind the messages that wait now. Messages that arrive later belong to the next round.
    private readonly Continuation _endOfInbox;
    private bool _isEndQueued;

    // The followers for which the network has refused an append of the core's current output.
    private readonly HashSet<NodeId> _refusedAppends = [];

    // When the latest timer for the core is due; Never when none is armed.
    private VirtualTime _timerAt = VirtualTime.Never;

    // The term, the leader, and whether it is this validator, as last reported.
    private (Term Term, NodeId Leader, bool Leads) _view;

    public ReplicaActor(NodeSettings settings, NodePorts ports, NodeLink link)
    {
        (_settings, _ports, _link) = (settings, ports, link);
        RecoveredLog recovered = ports.Log.Recover();
        LedgerState state = ports.State.Recover() ?? LedgerState.Empty;
        var history = HistoryKeeper.Of(settings, ports, state);
        NodePorts ofLedger = history is null ? ports : ports with { Probe = history.Hashes };
        _ledger = new LedgerApplier(settings, ofLedger, Self) { Progress = link.Progress };
        RestoredState restored = recovered.State ?? RestoredState.None;
        _core = settings.Replica.Protocol.Start(
            settings.OptionsOfCore(ports.Generator), restored with { State = state.Mark(settings.Configuration) });
        _driver = new CoreDriver(_core, this, ports.Clock.Now);
        if (_core.DiskGeneration != 0)
            ReportGeneration(state);

        OrderingSettings rules = settings.Ordering;
        _recent = new RecentBodies(ports.Memory, settings.Replica.RecentBudget, settings.Slowdown);
        _ordering = new BatchOrdering(rules, _core, _recent, ports.Clock.Now, ProcessOutput);
        _members = new MembershipPlanner(rules, _core, settings.DiskGeneration.Founders!.Count == 0, ProcessOutput);
        _shell = new OrderingShell(settings, ports, link, _core, _ordering, _members, _recent, Context);
        _operations = new ClientOperations(settings.Self, _core, ports.Clients, settings.Slowdown);
        _log = new ReplicaLog(settings, ports, history, _core, _ordering, Self, _driver.Complete);
        _supply = history is null ? null : new HistorySupply(settings, link, _core, history);
        _applyGate = new ApplyGate(_ordering, _ledger);
        _states = new StateTransfer(settings, ports, link, _core, Context, _ledger);
        _finality = new FinalityNotices(settings.Self, _core, link);
        _stream = new StreamPublisher(settings, ports, link, _core, Context, state.Applied, _states, _recent) { History = history };
        _checkTimer = new ActorTimer(Context, CheckTimeouts);
        _gathering = new ActorTimer(Context, () => { });
        _endOfInbox = new Continuation(() => _isEndQueued = false);
        _log.Recover(restored, state);
        _ordering.Recover(state.Applied, state.LastBatches, recovered.Bodies, ports.Clock.Now);
    }

    protected override void PreStart()
    {
        _ledger.Start();
        _checkTimer.Set(CheckInterval * _settings.Slowdown);
        _driver.ProcessOutput();
        _members.Announce();
        HandleReports();
    }

    protected override void PostStop() => _states.Stop();

    protected override void OnReceive(object message)
    {
        if (!_ledger.Receive(message))
            Handle(message);
        HandleReports();
    }

    private void HandleReports()
    {
        while (_ledger.TakeReport() is { } report)
            Handle(report);
    }

    private void Handle(object message)
    {
        VirtualTime now = _ports.Clock.Now;
        _driver.AdvanceTo(now);
        switch (message)
        {
            case Received received:
                OnReceived(received.From, received.Message);
                break;
            case EntryApplied applied:
                OnApplied(applied, now);
                break;
            case CheckDigest check:
                _shell.Complete(check);
                break;
            case StoreBody store:
                _shell.Complete(store);
                break;
            case LogWrite write:
                _log.Stored(write);
                _applyGate.Continue();
                break;
            case Continuation next:
                next.Run();
                break;
            case OperationRequest request:
                if (_operations.Receive(request, now) is { } proposed)
                    OnProposed(proposed);
                break;
            case SetVoters wanted:
                _members.SetTargetVoters(wanted.Voters);
                break;
            case AdmitValidators admitted:
                _members.Admit([.. _settings.Validators.Take(admitted.Count)]);
                break;
            case HandOver order when _core.IsLeading:
                _core.HandOver(order.To);
                break;
            case HandOver:
                break;
            case Connected { Peer: var peer }:
                if (_view.Leads && (_settings.Origins.Contains(peer) || _settings.DirectSubscribers.Contains(peer)))
                    _link.Send(peer, new LeaderAnnouncement(_view.Term), TrafficClass.Control);
                break;
            case EntriesApplied group:
                foreach (EntryApplied applied in group.Entries)
                    OnApplied(applied, now);
                break;
            case ValueRead looked:
                _operations.Answer(looked);
                break;
            case StateCaptured taken:
                _states.OnStateCaptured(taken);
                break;
            case StateRestored:
                _states.EndRestore();
                _log.EndRestore();
                break;
            case StateDurable kept:
                _log.Compact(kept.Applied, _stream.Claims.Concat(_states.Claims));
                break;
            case Drained drained:
                if (drained.Peer.Role == NodeRole.Validator)
                    _core.Drained(drained.Peer);
                _shell.OnDrained(drained.Peer);
                _stream.OnDrained(drained.Peer);
                _states.OnDrained();
                break;
            default:
                Unhandled(message);
                break;
        }
        if (_gathering.IsRunning)
            return;
        if (_settings.Replica.GathersInbox && !_core.IsDrained && !ReferenceEquals(message, _endOfInbox))
            QueueEndOfInbox();
        else
            SendOutput();
    }

    private void SendOutput()
    {
        _driver.ProcessOutput();
        _ordering.OutputSent();
    }

    private void OnReceived(NodeId from, NetworkMessage message)
    {
        if (message is ConsensusMessage consensus)
            OnConsensus(consensus.Message, consensus.DiskGeneration);
        else if (message is ArchiveRequest request)
            _supply?.Receive(from, request);
        else if (!_shell.Receive(from, message) && !_states.Receive(from, message) && !_stream.Receive(from, message))
            Unhandled(message);
    }

    private void OnConsensus(ProtocolMessage message, long diskGeneration)
    {
        if (_ports.Probe.WantsMessages)
            _ports.Probe.On(new MessageReceived(_settings.Self, message));
        if (message is EntryMessage append && append.Term >= _core.Term)
        {
            _ordering.AppendReceived(append, _ports.Clock.Now);
            return;
        }
        _core.Step(message, diskGeneration);
        _members.CheckLoss();
    }

    private void OnApplied(EntryApplied applied, VirtualTime now)
    {
        LogEntry entry = applied.Entry;
        // The core takes a snapshot at once, but its order to restore the state may still wait for the end of the inbox.
        if (entry.Index <= _ordering.AppliedIndex || entry.Index <= _core.AppliedIndex)
            return;
        MemberConfiguration before = _core.Configuration;
        _core.Applied(entry.Index);
        if (_core.Configuration != before)
        {
            _ports.Probe.On(new ConfigurationAdopted(_settings.Self, entry.Index, _core.Configuration));
            _members.ConfigurationChanged(before);
        }
        _stream.OnApplied(applied);
        _operations.Answer(applied);
        _ordering.EntryApplied(entry, now);
        _finality.Applied(applied);
        if (BatchPayload.BodyOf(entry) is not { } body)
            return;
        _recent.Add(entry.Index, body);
        body.Return();
        if (_recent.IsReviewDue)
            ReviewRecentBodies();
    }

    /// <summary>Followers pull bodies from the leader, and subscribers get them with the committed stream.</summary>
    private void ReviewRecentBodies()
    {
        IEnumerable<NodeId> followers = _core.IsLeading ? _settings.Validators.Where(node => node != _settings.Self) : [];
        _recent.Review(followers.Select(node => (node, _core.ConfirmedBy(node).Next)).Concat(_stream.Positions), _ports.Clock.Now);
    }

    /// <summary>Carries out what the ordering rules decided.</summary>
    private void ProcessOutput(OrderingOutput output)
    {
        if (output is not BatchProposed { Result: var result })
        {
            _shell.Execute(output);
            return;
        }
        _finality.Held(result.Index, _ports.Clock.Now);
        OnProposed(result);
    }

    /// <summary>Reports a new entry. Delays the next append briefly to collect more, if so configured.</summary>
    private void OnProposed(ProposeResult result)
    {
        _ports.Probe.On(new Proposed(_settings.Self, result.Term, result.Index));
        if (_settings.Replica.AppendDelay > Duration.Zero)
            _gathering.Set(_settings.Replica.AppendDelay);
    }

    /// <inheritdoc/>
    void ICoreEnvironment.Observe(CoreOutput output)
    {
        _refusedAppends.Clear();
        if (output.Write is { Entries.IsEmpty: false } gained)
            _log.Report(gained.Entries);
        for (int i = 0; i < output.Notes.Count; i++)
            _ports.Probe.On(new ProtocolNoted(_settings.Self, output.Notes[i]));
        if (output.Reads.Count > 0)
        {
            foreach (ReadValue look in _operations.Settle(output.Reads))
                _ledger.Read(look);
        }
        if ((_core.Term, _core.Leader) != (_view.Term, _view.Leader))
            OnLeaderChanged();
    }

    /// <inheritdoc/>
    void ICoreEnvironment.Send(ProtocolMessage message)
    {
        if (message.IsStateTransfer)
        {
            _states.SendStateTo(message.To);
            return;
        }
        if (message.GrantsVote)
            _ports.Probe.On(new Voted(_settings.Self, _core.DiskGeneration, message.Term, message.To));
        bool carriesBodies = _settings.Replica.Dissemination == DisseminationMode.Leader && message is EntryMessage;
        TrafficClass trafficClass = carriesBodies ? TrafficClass.Bulk : TrafficClass.Control;
        // A small append would fit where a large one did not. It would leave a gap, and take the room that the large one waits for.
        bool isBehindRefused = message is EntryMessage && _refusedAppends.Contains(message.To);
        if (isBehindRefused || _link.Send(message.To, new ConsensusMessage(message, _core.DiskGeneration), trafficClass) == SendResult.Full)
        {
            _core.SendRefused(message);
            if (message is EntryMessage)
                _refusedAppends.Add(message.To);
        }
        else if (_ports.Probe.WantsSentMessages)
        {
            _ports.Probe.On(new MessageSent(_settings.Self, message));
        }
    }

    /// <inheritdoc/>
    void ICoreEnvironment.Write(DurableWrite write) => _log.Write(write);

    /// <summary>Hands committed entries to the ledger, with the bodies that are in memory. The ledger reads the others from disk.</summary>
    void ICoreEnvironment.Apply(IReadOnlyList<LogEntry> committed)
    {
        LogEntry[] entries = committed.ToArray();
        VirtualTime now = _ports.Clock.Now;
        bool leads = _core.IsLeading;
        _ports.Probe.On(new Committed(_settings.Self, leads, entries));
        for (int i = 0; leads && i < entries.Length; i++)
            _finality.Committed(entries[i].Index, now);
        _applyGate.Commit(entries, now);
    }

    /// <summary>Restores the snapshot with which the core replaced its log.</summary>
    void ICoreEnvironment.Restore(SnapshotMark snapshot)
    {
        RestoreState restore = _states.BeginRestore();
        LedgerState state = restore.State;
        _ordering.StateReplaced(state.Applied, state.Term, state.LastBatches);
        _log.BeginRestore(state.Applied, state.Term);
        _stream.Skip(state.Applied);
        _ledger.Restore(restore);
    }

    private void OnLeaderChanged()
    {
        bool led = _view.Leads;
        _view = (_core.Term, _core.Leader, _core.IsLeading);
        _ports.Probe.On(new LeaderChanged(_settings.Self, _view.Term, _view.Leader));
        if (_view.Leads)
        {
            _finality.Clear();
            _ordering.LeadershipGained();
            foreach (NodeId node in _settings.Origins.Union(_settings.DirectSubscribers))
                _link.Send(node, new LeaderAnnouncement(_view.Term), TrafficClass.Control);
            _stream.AnnounceLeadership(_view.Term);
            if (_members.HasWork)
                Self.Tell(new SetVoters(_members.TargetVoters)); // As a message: the core's output must be carried out first.
        }
        else if (led)
        {
            _states.LeadershipLost();
            _finality.Clear();
            _ordering.LeadershipLost();
            _operations.LeadershipLost();
        }
        _operations.LeaderChanged();
    }

    private void CheckTimeouts()
    {
        // Gathered entries must be handed out first, or an old body that one of them names would be dropped as unreferenced.
        if ((_isEndQueued || _gathering.IsRunning) && !_core.IsLeading)
            _driver.ProcessOutput();
        _stream.KeepAlive();
        ReviewRecentBodies();
        _states.CheckCatchUps(node => node.Role == NodeRole.Validator ? _core.ConfirmedBy(node) : _stream.CreditedBy(node));
        _log.Reconsider(_stream.Claims.Concat(_states.Claims));
        _ordering.CheckTimeouts(_ports.Clock.Now, _ports.Log.UnnamedBodies);
        _operations.DropOld(_ports.Clock.Now);
        _checkTimer.Set(CheckInterval * _settings.Slowdown);
    }

    private void QueueEndOfInbox()
    {
        if (!_isEndQueued)
            Self.Tell(_endOfInbox);
        _isEndQueued = true;
    }

    /// <summary>Arms the core's timer. Sets a new one only when the deadline moved closer or the last timer fired.</summary>
    void ICoreEnvironment.ArmTimer(Duration untilDeadline)
    {
        VirtualTime due = _ports.Clock.Now + untilDeadline;
        if (due >= _timerAt)
            return;
        _timerAt = due;
        // Akka timers count in ticks of 100 ns. One extra tick prevents an early wake-up.
        Context.System.Scheduler.ScheduleTellOnce(untilDeadline.ToTimeSpan() + TimeSpan.FromTicks(1), Self, TimerElapsed(due), Self);
    }

    /// <summary>Ignores stale timers. Otherwise every earlier deadline would leave one more timer running for good.</summary>
    private Continuation TimerElapsed(VirtualTime due) => new(() => _timerAt = due == _timerAt ? VirtualTime.Never : _timerAt);

    private void ReportGeneration(LedgerState state)
    {
        _ports.Probe.On(new DiskGenerationBegan(_settings.Self, _core.DiskGeneration));
        if (state.Applied == LogIndex.Zero)
            _ports.Probe.On(new ConfigurationAdopted(_settings.Self, LogIndex.Zero, _core.Configuration));
    }
}
