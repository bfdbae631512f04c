using Akka.Actor;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Node.Snapshots;

/// <summary>Sends a validator's state to nodes that need entries from before the beginning of its log, and takes in the state of its
/// leader.</summary>
internal sealed class StateTransfer
{
    private readonly NodeSettings _settings;
    private readonly IClock _clock;
    private readonly INodeProbe _probe;
    private readonly NodeLink _link;
    private readonly IOrderingCore _core;
    private readonly IActorRef _self;
    private readonly LedgerApplier _ledger;
    private readonly SnapshotCourier<SnapshotSource> _courier;
    private readonly CatchUpClaims _catchUps;
    private readonly SnapshotPauses _pauses;
    private readonly SnapshotReceiver _incoming;
    private readonly IScheduler _scheduler;

    // If a snapshot is a copy of all balances in memory: the nodes that wait for the next copy. Otherwise null.
    private readonly List<NodeId>? _sharers;
    [KeptAtRest(0)]
    private RestoreState? _arrived;

    // When the latest timer is due; Never when none is armed.
    private VirtualTime _timerAt = VirtualTime.Never;

    public StateTransfer(
        NodeSettings settings, NodePorts ports, NodeLink link, IOrderingCore core, IActorContext context, LedgerApplier ledger)
    {
        (_settings, _clock, _probe, _link) = (settings, ports.Clock, ports.Probe, link);
        (_core, _self, _ledger) = (core, context.Self, ledger);
        _courier = new SnapshotCourier<SnapshotSource>(settings.Replica.SnapshotRate, SendPart, OnEnded, settings.Slowdown)
        {
            FrameRoom = settings.Frames.SnapshotBytes,
            WindowOf = settings.SnapshotWindowBytes,
            Budget = settings.Replica.StreamBudget.Bytes,
            PartBytesMax = settings.SnapshotPartBytes,
        };
        _catchUps = new CatchUpClaims(settings.Constants.Of(NodeConstant.CatchUpPatienceMs, LogClaim.Patience) * settings.Slowdown);
        _pauses = new SnapshotPauses(settings.Slowdown);
        var snapshot = new IncomingSnapshot(settings.Accounts, ports.State.Staging, ports.State.Records);
        _incoming = new SnapshotReceiver(snapshot, ports.State, link, _self)
        {
            WindowBytes = settings.SnapshotWindowBytes(settings.Self),
            Room = new SnapshotRoom(settings.Self, ports),
        };
        _sharers = settings.KeepsAccounts && ports.State is { Staging: null, Records: null } ? [] : null;
        _scheduler = context.System.Scheduler;
    }

    /// <summary>Whether a state is being restored.</summary>
    public bool IsRestoring { get; private set; }

    /// <summary>What the receivers of snapshots need of the log until they have caught up.</summary>
    public IEnumerable<LogClaim> Claims => _catchUps.Claims;

    /// <summary>Notes how far the receivers of snapshots have come, and ends the pauses and transfers that are over.</summary>
    /// <param name="confirmedBy">The last index that a node has confirmed; 0 if unknown.</param>
    public void CheckCatchUps(Func<NodeId, LogIndex> confirmedBy)
    {
        _incoming.Check(_core.AppliedIndex);
        if (_arrived?.State.Applied < _core.AppliedIndex)
            _arrived = null; // The core has refused it.
        _catchUps.Update(_courier.IsSendingTo, confirmedBy, _core.AppliedIndex - (_settings.Replica.RetainedEntries / 2), _clock.Now);
        // The core waits for news of a snapshot that was held. It asks again if the node still needs one.
        foreach (NodeId node in _pauses.Release(confirmedBy, _clock.Now))
            _core.ReportSnapshot(node, delivered: false);
    }

    /// <summary>Sends a node the state, which may be older or newer than the one requested. Returns false if one is on its way to it
    /// already, or if the node has just refused one.</summary>
    public bool SendStateTo(NodeId node)
    {
        if (_courier.IsSendingTo(node) || _sharers?.Contains(node) == true || _pauses.TryHold(node, _clock.Now))
            return false;
        if (_sharers is null)
            _ledger.Capture(node);
        else
            ShareCopy(node, _sharers);
        return true;
    }

    /// <summary>Stops sending a snapshot to a node and keeping entries for it.</summary>
    public void Cancel(NodeId node)
    {
        _courier.Cancel(node);
        _catchUps.End(node);
        _pauses.Forget(node);
    }

    /// <summary>Stops sending a snapshot to a node that needs none any more.</summary>
    public void StopSendingTo(NodeId node) => _courier.Cancel(node);

    /// <summary>Begins to send a state that the ledger gave.</summary>
    public void OnStateCaptured(StateCaptured taken)
    {
        NodeId[] takers = _sharers is null ? [taken.For] : [.. _sharers];
        _sharers?.Clear();
        foreach (NodeId taker in takers)
            Begin(taken with { For = taker });
    }

    /// <summary>The memory of a validator has room for one copy of its balances, so nodes share one for as long as the log continues it. A
    /// validator refuses a snapshot in which it is no member.</summary>
    private void ShareCopy(NodeId node, List<NodeId> sharers)
    {
        SnapshotSource? copy = _courier.States.FirstOrDefault(
            s => s.Mark.Index.Next >= _core.FirstIndex && (node.Role != NodeRole.Validator || s.Mark.Configuration.Contains(node)));
        if (copy is not null)
        {
            // As a message: the core may be handing out its output.
            StateCaptured shared = copy.Taken with { For = node };
            _self.Tell(new Continuation(() => Begin(shared)));
            return;
        }
        sharers.Add(node);
        if (sharers.Count == 1)
            _ledger.Capture(node);
    }

    private void Begin(StateCaptured taken)
    {
        // Only a leader sends snapshots to validators, and this node may have lost leadership since it requested the state.
        bool isStale = !_core.IsLeading && _settings.Validators.Contains(taken.For);
        if (isStale || taken.State.Mark(_settings.Configuration) is not { } mark)
        {
            taken.Image?.Dispose();
            return;
        }
        long total = taken.Image?.Length ?? (taken.Content.IsEmpty ? Math.Max(1, _settings.StateSize.Bytes) : taken.Content.Length);
        _courier.Begin(taken.For, mark, total, new SnapshotSource(_core.Term, mark, taken));
        _catchUps.Begin(taken.For, mark.Index, _clock.Now);
        _probe.On(new SnapshotSent(_settings.Self, taken.For, mark.Index, total));
        Continue(_courier.Send);
    }

    /// <summary>Takes in a message. Returns false if it is not about snapshots.</summary>
    public bool Receive(NodeId from, NetworkMessage message)
    {
        if (message is SnapshotChunk chunk)
            OnChunk(from, chunk);
        else if (message is SnapshotProgress progress)
            OnProgress(from, progress);
        else
            return false;
        return true;
    }

    /// <summary>The network has room again.</summary>
    public void OnDrained() => Continue(_courier.Send);

    /// <summary>Stops sending snapshots to validators, because this one no longer leads.</summary>
    public void LeadershipLost()
    {
        foreach (NodeId validator in _settings.Validators)
            Cancel(validator);
    }

    /// <summary>Stops sending, because the node stops.</summary>
    public void Stop() => _courier.CancelAll();

    /// <summary>Subscribers need no pause, because each subscription gets only one snapshot.</summary>
    private void OnProgress(NodeId from, SnapshotProgress progress)
    {
        bool wasUnderWay = _courier.IsSendingTo(from);
        Continue(now => _courier.Arrived(from, progress.Index, progress.Term, progress.Received, now));
        if (wasUnderWay && !_courier.IsSendingTo(from) && from.Role == NodeRole.Validator)
            _pauses.OnDelivered(from, progress.Index, _clock.Now);
    }

    /// <summary>Takes in a chunk. The last one passes the snapshot to the core, which may reject it if its log is newer by now.</summary>
    private void OnChunk(NodeId from, SnapshotChunk chunk)
    {
        if (chunk.Term < _core.Term)
            return;
        if (chunk.Mark.Index <= _core.CommitIndex)
        {
            // The final progress message was lost, or appends were faster than the snapshot.
            _link.Send(from, new SnapshotProgress(chunk.Mark.Index, chunk.Mark.Term, chunk.Total), TrafficClass.Control);
            return;
        }
        if (IsRestoring || _incoming.Take(from, chunk) is not { } arrived)
            return;
        _arrived = arrived;
        SnapshotMark mark = chunk.Content.IsEmpty ? chunk.Mark : _arrived.State.Mark(_settings.Configuration)!;
        _core.SnapshotArrived(from, chunk.Term, mark);
    }

    /// <summary>Returns the state that arrived, after the core replaced its log with it. The ledger must restore it.</summary>
    public RestoreState BeginRestore()
    {
        RestoreState restore = _arrived
            ?? throw new InvariantException(_settings.Self, "the core restores a snapshot that has not arrived");
        _arrived = null;
        IsRestoring = true;
        return restore;
    }

    /// <summary>The restored state is durable.</summary>
    public void EndRestore() => IsRestoring = false;

    private void OnEnded(NodeId node, bool delivered)
    {
        if (!delivered)
            _catchUps.End(node);
        _core.ReportSnapshot(node, delivered);
    }

    private PartOutcome SendPart(NodeId to, SnapshotSource source, SnapshotPart part)
    {
        if (source.Take(part) is { } chunk)
            return _link.Send(to, chunk, TrafficClass.Bulk) == SendResult.Full ? PartOutcome.Refused : PartOutcome.Sent;
        source.Read(part, _self, () => Continue(now => _courier.PartRead(to, source, part, now)));
        return PartOutcome.Reading;
    }

    private void Continue(Action<VirtualTime> step)
    {
        VirtualTime now = _clock.Now;
        step(now);
        // The pause before the next part is much shorter than the time-out, so it must not wait for a timer that runs for the latter.
        if (_courier.Wait(now) is not { } wait || now + wait >= _timerAt)
            return;
        VirtualTime due = _timerAt = now + wait;
        // Akka timers count in ticks of 100 ns. One extra tick prevents an early wake-up.
        _scheduler.ScheduleTellOnce((wait + new Duration(100)).ToTimeSpan(), _self, new Continuation(() => OnTimer(due)), _self);
    }

    /// <summary>Ignores a timer that an earlier one has replaced.</summary>
    private void OnTimer(VirtualTime due)
    {
        if (due != _timerAt)
            return;
        _timerAt = VirtualTime.Never;
        Continue(_courier.CheckTimeouts);
    }
}
