using Akka.Actor;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Dissemination;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Snapshots;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>Follows the committed stream on a business or slim node: checks its bodies, applies or archives it, relays it to the node's
/// children, and returns credit. <see cref="Subscription"/> decides where the stream comes from.</summary>
internal sealed class StreamSubscriberActor : UntypedActor
{
    private readonly NodeSettings _settings;
    private readonly NodePorts _ports;
    private readonly NodeLink _link;
    private readonly Subscription _subscription;
    private readonly LedgerApplier _ledger;
    private readonly StreamRelay? _relay;
    private readonly ArchiveConfirmations? _confirmations;
    private readonly Queue<StreamPart> _incoming = new();

    // What was received and is not yet applied or archived. Its limit is what one credit frees.
    private readonly StreamWindow _backlog;
    private readonly SnapshotReceiver _snapshot;
    private readonly ActorTimer _checkTimer;
    private readonly ActorTimer _fastStreamTimer;
    private readonly long _partBytes;
    private bool _restoring;
    private int _archiveWrites;
    private LogIndex _applied;
    private LogIndex _receivedAtCheck;
    private LogIndex _completed;
    private LogIndex _credited;
    private long _uncreditedBytes;
    private bool _hasPassedOnCredit;

    public StreamSubscriberActor(NodeSettings settings, NodePorts ports, NodeLink link)
    {
        (_settings, _ports, _link) = (settings, ports, link);
        _applied = ports.State.Recover()?.Applied ?? LogIndex.Zero;
        _subscription = new Subscription(settings, ports.Clock, link, _applied);
        _ledger = new LedgerApplier(settings, ports, Self) { Progress = link.Progress };
        _relay = settings.Children.Count > 0 ? new StreamRelay(settings, ports, link, _applied) : null;
        if (settings.Archives.Contains(settings.Self) && ports.State.IsDurable)
            _confirmations = new ArchiveConfirmations(settings, ports, link, _applied);
        _snapshot = new SnapshotReceiver(
            new IncomingSnapshot(settings.Accounts, settings.KeepsAccounts ? ports.State.Staging : new NoAccounts(), ports.State.Records),
            settings.Executes ? ports.State : null, link, Self)
        {
            WindowBytes = settings.SnapshotWindowBytes(settings.Self),
            Room = settings.Executes ? new SnapshotRoom(settings.Self, ports) : null,
        };
        _backlog = new StreamWindow(new ByteCount(settings.StreamWindow.Bytes / CommittedStream.CreditsPerWindow));
        _partBytes = settings.StreamPartOf(settings.Self).Bytes;
        _checkTimer = new ActorTimer(Context, OnCheck);
        _fastStreamTimer = new ActorTimer(Context, CheckFastStream);
    }

    protected override void PreStart()
    {
        _ledger.Start();
        if (!_settings.Parent.IsNone)
            _subscription.Subscribe();
        _checkTimer.Set(CommittedStream.CheckInterval * _settings.Slowdown);
    }

    protected override void OnReceive(object message)
    {
        for (object? next = message; next is not null; next = _ledger.TakeReport())
            Handle(next);
    }

    private void Handle(object message)
    {
        switch (message)
        {
            case Received received:
                OnReceived(received.From, received.Message);
                break;
            case StreamPart checkedPart:
                checkedPart.IsChecked = true;
                if (checkedPart.IsInvalid)
                    DropInvalid(checkedPart);
                ApplyChecked();
                break;
            case Archived { Part: var part }:
                _archiveWrites--;
                _confirmations?.OnArchived(part.Last);
                _subscription.OnProgress();
                Complete(part.Last, part.Bytes, part.Release());
                break;
            case EntriesApplied group:
                foreach (EntryApplied applied in group.Entries)
                    OnExecuted(applied.Entry, applied.CommittedAt);
                break;
            case EntryApplied applied:
                OnExecuted(applied.Entry, applied.CommittedAt);
                break;
            case Continuation next:
                next.Run();
                break;
            case StateRestored restored:
                OnStateRestored(restored);
                break;
            case Drained:
                _relay?.ServeAll();
                break;
            case StateDurable durable:
                _confirmations?.OnCheckpoint(durable.Applied);
                Confirm();
                break;
            default:
                if (!_ledger.Receive(message))
                    Unhandled(message);
                break;
        }
    }

    private void OnReceived(NodeId from, NetworkMessage message)
    {
        switch (message)
        {
            case StreamBatch batch:
                if (!_restoring && _subscription.Hear(from, batch.Applied, hasContent: batch.Entries.Count > 0))
                    OnBatch(batch);
                break;
            case StreamCredit credit:
                _relay?.OnCredit(from, credit.Applied);
                PassOnCredit(LogIndex.Min(credit.Applied, _completed));
                break;
            case StreamSubscribe subscribe:
                _relay?.OnSubscribe(from, subscribe, _subscription.IsFed ? _subscription.Confirmed : null);
                break;
            case StreamRefused refused:
                _subscription.OnRefused(from, refused);
                break;
            case LeaderAnnouncement announcement:
                _subscription.OnLeader(announcement.Term, from);
                break;
            case SnapshotChunk chunk:
                OnSnapshotChunk(from, chunk);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void OnBatch(StreamBatch batch)
    {
        for (int next = 0, count = batch.Entries.Count; next < count;)
        {
            if (batch.Entries[next].Index <= _subscription.Received)
            {
                next++;
                continue;
            }
            _subscription.OnProgress();
            var part = new StreamPart(batch, next, _partBytes, _link.OwnBodies);
            // A gap means that a message was lost with its connection.
            if (part.First != _subscription.Received.Next || !Take(part))
            {
                _subscription.OnGap();
                break;
            }
            next += part.Entries.Length;
        }
        ApplyChecked();
    }

    /// <summary>Has a part checked. Credit limits what waits here. Returns false if the container has no memory left.</summary>
    private bool Take(StreamPart part)
    {
        if (part.Bodies == 0)
            part.IsChecked = true;
        else if (_ports.Memory.TryTake(MemoryAccount.Bodies, part.BodyBytes))
            _ports.Compute.Run(part.Check, Self, part);
        else
            return false;
        _subscription.Received = part.Last;
        _backlog.Enter(part.Last, part.Bytes);
        _incoming.Enqueue(part);
        return true;
    }

    /// <summary>Passes on checked parts in log order. They are checked in parallel and may finish in any order.</summary>
    private void ApplyChecked()
    {
        while (_incoming.TryPeek(out StreamPart? next) && next.IsChecked)
        {
            _incoming.Dequeue();
            _relay?.Add(next);
            if (_settings.Executes)
                _ledger.Commit(next.Entries, next.Message.CommittedAt);
            else
                Archive(next);
        }
    }

    /// <summary>Drops a part with a body that does not match its reference, and all later ones. Requests them again elsewhere.</summary>
    private void DropInvalid(StreamPart invalid)
    {
        if (!_incoming.Contains(invalid))
            return;
        DropFrom(invalid.First);
        _subscription.Received = invalid.First.Previous;
        _subscription.Distrust();
    }

    private void DropFrom(LogIndex first)
    {
        _backlog.Revert(first);
        for (int left = _incoming.Count; left > 0; left--)
        {
            StreamPart part = _incoming.Dequeue();
            if (part.First < first)
                _incoming.Enqueue(part);
            else
                Release(part.BodyBytes);
        }
    }

    /// <summary>Applies a part on a slim node, and releases it once it is on disk.</summary>
    private void Archive(StreamPart part)
    {
        _ledger.Follow(part.Entries);
        OnApplied(part.Entries, part.Message.CommittedAt);
        if (_settings.Follow != StreamContent.Full)
        {
            Complete(part.Last, part.Bytes, part.Release());
            return;
        }
        _archiveWrites++;
        _ports.Archive.Store(part.Entries, part.BodyBytes + part.OperationBytes, Self, new Archived(part));
    }

    private void OnExecuted(LogEntry entry, VirtualTime committedAt)
    {
        if (entry.Payload is BatchPayload or OperationPayload)
            Complete(entry.Index, StreamBatch.BytesOf(entry, _settings.Follow), BodyBytesOf(entry));
        BatchPayload.BodyOf(entry)?.Return();
        OnApplied([entry], committedAt);
    }

    private void OnApplied(ReadOnlySpan<LogEntry> entries, VirtualTime committedAt)
    {
        _applied = entries[^1].Index;
        _subscription.OnProgress();
        if (!_settings.IsOrigin)
            return;
        foreach (LogEntry entry in entries)
        {
            if (entry.Payload is BatchPayload { Reference.Id: var id } && id.Origin == _settings.Self)
                _link.Origin.Tell(new AppliedLocally(id, committedAt));
        }
    }

    /// <summary>Takes in a chunk of a snapshot. The validator sends one when its log no longer has the entries that this node
    /// needs.</summary>
    private void OnSnapshotChunk(NodeId from, SnapshotChunk chunk)
    {
        if (from != _subscription.Publisher || _restoring)
            return;
        if (chunk.Mark.Index <= _subscription.Received)
        {
            // The final progress message was lost, or entries were faster than the snapshot. The ledger may hold later ones, which it
            // would get a second time after restoring.
            _link.Send(from, new SnapshotProgress(chunk.Mark.Index, chunk.Mark.Term, chunk.Total), TrafficClass.Control);
            return;
        }
        if (!_subscription.AcceptsSnapshot())
            return;
        _subscription.Hear(from, LogIndex.Max(_subscription.Reported, chunk.Mark.Index), hasContent: true);
        _subscription.OnProgress();
        if (_snapshot.Take(from, chunk) is not { } restore)
            return;
        _restoring = true;
        DropFrom(LogIndex.Zero);
        _ledger.Restore(restore);
    }

    private void OnStateRestored(StateRestored restored)
    {
        _restoring = false;
        Release(restored.Dropped.Sum(BodyBytesOf));
        _link.Gaps?.OnSkipped(_applied.Next, restored.State.Applied);
        _applied = _subscription.Received = _completed = restored.State.Applied;
        _uncreditedBytes = 0;
        _confirmations?.OnSnapshot(_applied);
        _relay?.Skip(_applied);
        _subscription.Subscribe();
    }

    private static long BodyBytesOf(LogEntry entry) => entry.Payload is BatchPayload { Body: not null } batch ? batch.Reference.Bytes : 0;

    private void Release(long bodyBytes)
    {
        if (bodyBytes > 0)
            _ports.Memory.Release(MemoryAccount.Bodies, bodyBytes);
    }

    private void Complete(LogIndex last, long bytes, long bodyBytes)
    {
        Release(bodyBytes);
        _completed = LogIndex.Max(_completed, last);
        _uncreditedBytes += bytes;
        if (_uncreditedBytes * CommittedStream.CreditsPerWindow < _settings.StreamWindow.Bytes || IsPacedByChildren)
            return;
        SendCredit();
        // A stream is fast if it earns credit before the next check would give it.
        if (!_fastStreamTimer.IsRunning)
            CheckFastStream();
    }

    private void CheckFastStream()
    {
        NodeId former = _subscription.Publisher;
        if (_restoring || former.IsNone)
            return;
        bool reachesPublisher = _ports.Peers?.Lanes.VersionOf(former, TrafficClass.Control) != 0;
        if (_subscription.CheckFastStream(reachesPublisher) is { } wait)
            _fastStreamTimer.Set(wait);
        ReportChange(former);
    }

    /// <summary>A relay catches up only as fast as its fastest child. It sends each entry several times, so at the speed of the validator
    /// it would lose all its children, and they theirs.</summary>
    private bool IsPacedByChildren => _subscription.IsCatchingUp && _relay is { GetsCredit: true };

    private void PassOnCredit(LogIndex applied)
    {
        if (applied <= _credited || _subscription.Publisher.IsNone || !IsPacedByChildren)
            return;
        (_credited, _hasPassedOnCredit) = (applied, true);
        _link.Send(_subscription.Publisher, new StreamCredit(applied), TrafficClass.Control);
    }

    private void SendCredit()
    {
        if (_uncreditedBytes == 0 || _subscription.Publisher.IsNone)
            return;
        (_credited, _uncreditedBytes) = (_completed, 0);
        _link.Send(_subscription.Publisher, new StreamCredit(_completed), TrafficClass.Control);
    }

    private void OnCheck()
    {
        // Children that return no credit at all must not stop their parent.
        if (!_hasPassedOnCredit)
            SendCredit();
        _hasPassedOnCredit = false;
        _snapshot.Check(_applied);
        // A ledger begins checkpoints only while it follows entries, and none may come after the node has caught up.
        if (!_restoring && _confirmations is { AwaitsCheckpoint: true })
            _ledger.Follow([]);
        Confirm();
        // Only the validator that sent the snapshot keeps the entries after it, so the node stays with it however long restoring takes.
        if (!_restoring)
            CheckPublisher();
        if (_subscription.IsFed)
            _relay?.KeepAlive(_subscription.Confirmed);
        _checkTimer.Set(CommittedStream.CheckInterval * _settings.Slowdown);
    }

    /// <summary>A parent has the entries before its children do, and confirms them. So a tree adds no connections to validators.</summary>
    private void Confirm()
    {
        if (_subscription.Publisher is { IsNone: false, Role: NodeRole.Validator })
            _confirmations?.SendIfDue();
    }

    private void CheckPublisher()
    {
        NodeId former = _subscription.Publisher;
        bool isIdle = _applied == _subscription.Received && _archiveWrites == 0;
        _backlog.Credit(isIdle ? _applied : _completed);
        // A node that its clients overload reads the stream slowly. Another publisher would make it read a window of entries twice.
        bool readsSlowly = _link.Mempool is { IsCrowded: true } && _subscription.Received > _receivedAtCheck;
        _receivedAtCheck = _subscription.Received;
        _subscription.Check(isIdle, holdsUpStream: !_backlog.Allows(0) || IsPacedByChildren || readsSlowly);
        ReportChange(former);
    }

    private void ReportChange(NodeId former)
    {
        if (former.IsNone || _subscription.Publisher == former)
            return;
        // The log leaves out repeated lines of one wording, and a return follows its departure within seconds.
        string verb = _subscription.FollowsBest ? "returns" : "turns";
        _ports.Probe.On(new ProtocolNoted(_settings.Self, $"{verb} from {former} to {_subscription.Publisher} for the committed stream"));
    }

    private sealed record Archived(StreamPart Part);

    /// <summary>A slim node keeps no accounts, and has no memory for those of a snapshot.</summary>
    private sealed class NoAccounts : IAccountStaging
    {
        public void Stage(long offset, ReadOnlyMemory<byte> balances)
        {
        }
    }
}
