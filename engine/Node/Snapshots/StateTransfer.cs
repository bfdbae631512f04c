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
    private readonly IncomingSnapshot _incoming;
    private readonly ActorTimer _timer;
    private RestoreState? _arrived;

    public StateTransfer(
        NodeSettings settings, NodePorts ports, NodeLink link, IOrderingCore core, IActorContext context, LedgerApplier ledger)
    {
        (_settings, _clock, _probe, _link) = (settings, ports.Clock, ports.Probe, link);
        (_core, _self, _ledger) = (core, context.Self, ledger);
        _courier = new SnapshotCourier<SnapshotSource>(settings.Replica.SnapshotRate, SendPart, core.ReportSnapshot, settings.Slowdown);
        _incoming = new IncomingSnapshot(settings.Accounts, ports.State.Staging);
        _timer = new ActorTimer(context, () => Continue(_courier.CheckTimeouts));
    }

    /// <summary>Whether a state is being restored.</summary>
    public bool IsRestoring { get; private set; }

    /// <summary>The lowest index that a receiver needs from the log after its snapshot; null if there is no receiver.</summary>
    public LogIndex? LowestNeeded => _courier.LowestNeeded;

    /// <summary>Asks the ledger for the current state, to send it to a node. The state may be newer than the one requested.</summary>
    public void SendStateTo(NodeId node)
    {
        if (!_courier.IsSendingTo(node))
            _ledger.Capture(node);
    }

    /// <summary>Begins to send a state that the ledger gave.</summary>
    public void OnStateCaptured(StateCaptured taken)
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
        _probe.On(new SnapshotSent(_settings.Self, taken.For, mark.Index, total));
        Continue(_courier.Send);
    }

    /// <summary>Takes in a message. Returns false if it is not about snapshots.</summary>
    public bool Receive(NodeId from, NetworkMessage message)
    {
        if (message is SnapshotChunk chunk)
            OnChunk(from, chunk);
        else if (message is SnapshotProgress progress)
            Continue(now => _courier.Arrived(from, progress.Index, progress.Term, progress.Received, now));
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
            _courier.Cancel(validator);
    }

    /// <summary>Stops sending, because the node stops.</summary>
    public void Stop() => _courier.CancelAll();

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
        if (IsRestoring)
            return;
        SnapshotProgress progress = _incoming.Take(chunk);
        _link.Send(from, progress, TrafficClass.Control);
        if (progress.Received < chunk.Total)
            return;
        _arrived = _incoming.Complete(chunk);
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
        // Akka timers count in ticks of 100 ns. One extra tick prevents an early wake-up.
        if (_courier.Wait(now) is { } wait)
            _timer.Set(wait + new Duration(100));
    }
}
