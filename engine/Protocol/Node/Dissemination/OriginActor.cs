using Akka.Actor;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Proposals;
using Aurigraph.Units;

namespace Aurigraph.Node.Dissemination;

/// <summary>Sends the batches of a business node to the validators and holds them until they are final. Numbers them without gaps and sends
/// body and reference at the same time. Proposes again after a change of leader, a rejection or a timeout, and answers pulls.</summary>
/// <remarks>A window limits the bytes that are disseminated and not released, and an optional cap limits the transactions that are not
/// final. Other batches wait here, within the limits of the mempool.</remarks>
internal sealed class OriginActor : UntypedActor
{
    /// <summary>An hour, since live incarnations count milliseconds. Each further leap is four times as far.</summary>
    private const long FirstLeap = 3_600_000;
    private const int LeapGrowthsMax = 14;

    /// <summary>Two starts from the same stored incarnation take the same next one once in so many times.</summary>
    private const long RandomStepMax = 1 << 24;

    private readonly NodeSettings _settings;
    private readonly NodePorts _ports;
    private readonly NodeLink _link;

    // Batches that are not sent yet.
    private readonly Queue<OriginBatch> _waiting = new();

    // Batches that are sent and not final, in sequence.
    private readonly Queue<OriginBatch> _open = new();

    // For each validator, the sequences of requested bodies that its connection has not taken yet. Each is there once.
    private readonly Dictionary<NodeId, List<long>> _owedBodies = [];
    private readonly Dictionary<NodeId, PulledBodies> _pulledBodies = [];

    private readonly RetransmissionTimer _retransmission;
    private OriginWindow _window;
    private long _incarnation;
    private int _leaps;
    private bool _hasFinalBatch;
    private bool _incarnationDurable;
    private long _lastSequence;
    private BatchReference? _lastSent;
    private long _inFlight;
    private Term _term;
    private NodeId _leader;
    private VirtualTime _progressAt;
    private VirtualTime _creditedAt;
    private VirtualTime _progressTimeoutAt = VirtualTime.Never;
    private bool _proposeAgain;

    // The connection to the leader has refused a body. It and all later ones wait for room.
    private bool _hasUnsentBodies;
    private bool _blocked;
    private bool _blockTimerArmed;

    public OriginActor(NodeSettings settings, NodePorts ports, NodeLink link)
    {
        _settings = settings;
        _ports = ports;
        _link = link;
        _window = WindowOf(settings);
        _retransmission = new RetransmissionTimer(
            Duration.Min(Duration.FromSeconds(1) * settings.Slowdown, settings.Replica.ElectionTimeoutMin),
            settings.Replica.ElectionTimeoutMax, settings.Slowdown);
    }

    private bool ThroughLeader => _settings.Replica.Dissemination == DisseminationMode.Leader;

    private Duration BlockWait => Duration.Min(_window.BlockTimeout, _window.ElectionTimeout);

    protected override void PreStart()
    {
        long last = Math.Max(_ports.Log.Recover().Incarnation, _settings.IncarnationFloor);
        long began = _ports.Log.DiskGeneration.StartedAt;
        // A clock that is behind does not tell this start from another one on an older copy of the folder. A simulation has no such copy.
        if (_settings.IncarnationFloor > 0 && (_settings.StartedAt <= last || _settings.StartedAt < began))
            last = Math.Max(last, began) + _ports.Generator.Derive("incarnation").NextInt64(RandomStepMax);
        _incarnation = Math.Max(Math.Max(last, _settings.StartedAt), began) + 1;
        StoreIncarnation();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case OriginBatch batch:
                _waiting.Enqueue(batch);
                SendWaiting();
                break;
            case Received { Message: BodyCredit credit } received:
                if (credit.Incarnation == _incarnation)
                {
                    _creditedAt = _ports.Clock.Now;
                    _window.Credit(_settings.Validators.IndexOf(received.From), credit.Sequence, _ports.Clock.Now);
                    SendWaiting();
                }
                break;
            case Received { Message: FinalNotice notice } received:
                if (notice.Last.Incarnation != _incarnation)
                    break;
                OnFinal(notice.Last.Sequence, notice.Stamp);
                // Only leaders confirm. This one announced itself before the connection was up.
                if (_leader.IsNone)
                    Follow(_term, received.From);
                break;
            case AppliedLocally applied:
                if (applied.Id.Incarnation == _incarnation)
                    OnFinal(applied.Id.Sequence, new FinalityStamp(applied.CommittedAt, applied.CommittedAt));
                break;
            case Received { Message: LeaderAnnouncement announcement } received:
                Follow(announcement.Term, received.From);
                break;
            case Received { Message: ProposalRejected rejected } received:
                _window.Answered(_settings.Validators.IndexOf(received.From));
                OnProposalRejected(rejected);
                break;
            case Received { Message: BodyPull pull } received:
                Answer(received.From, pull);
                break;
            case Drained drained:
                SendOwedBodies(drained.Peer);
                if (_proposeAgain)
                    ProposeAll();
                else if (_hasUnsentBodies)
                    ProposeUnsentBodies();
                SendWaiting();
                break;
            case ProgressTimeout silence:
                // Ignore stale timers.
                if (silence.Due != _progressTimeoutAt)
                    break;
                _progressTimeoutAt = VirtualTime.Never;
                OnProgressTimeout();
                break;
            case BlockTimedOut:
                _blockTimerArmed = false;
                AskForCredits();
                SendWaiting();
                break;
            case IncarnationDurable:
                _incarnationDurable = true;
                SendWaiting();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private static OriginWindow WindowOf(NodeSettings settings) => new(
        settings.Origin.Window,
        settings.Validators.Count,
        settings.Replica.Quorum.Size(settings.Validators.Count - settings.Joining.Count),
        sendsToAll: settings.Replica.Dissemination == DisseminationMode.Parallel)
    {
        CreditDelay = settings.Origin.CreditDelay,
        Slowdown = settings.Slowdown,
        ElectionTimeout = settings.Replica.ElectionTimeoutMax,
        RuleAmongCreditors = settings.MayGrow ? settings.Replica.Quorum : null,
    };

    private void StoreIncarnation()
    {
        _incarnationDurable = false;
        _ports.Log.RaiseIncarnation(_incarnation, Self, IncarnationDurable.Instance);
    }

    private void SendWaiting()
    {
        if (!_incarnationDurable)
            return;
        while (_waiting.TryPeek(out OriginBatch? batch) && FitsInFlightLimit(batch) && _window.Admits(batch.Bytes, _ports.Clock.Now))
        {
            _waiting.Dequeue();
            Disseminate(batch);
        }
        if (_blocked != _waiting.Count > 0)
        {
            _blocked = !_blocked;
            _ports.Probe.On(new WindowBlocked(_settings.Self, _blocked));
        }
        if (_blocked)
            ArmBlockTimer();
    }

    /// <summary>Whether a batch fits under the cap on transactions in flight. A batch always fits when nothing is in flight.</summary>
    private bool FitsInFlightLimit(OriginBatch batch) =>
        _settings.Origin.MaxInFlight == 0 || _inFlight == 0 || _inFlight + batch.Count <= _settings.Origin.MaxInFlight;

    private void Disseminate(OriginBatch batch)
    {
        long sequence = ++_lastSequence;
        var id = new BatchId(_settings.Self, _incarnation, sequence);
        BatchDigest digest = batch.IsMaterialised ? batch.Digest : DescribedDigest(id, batch.Count);
        batch.Reference = new BatchReference(id, digest, batch.Count, batch.Bytes) { CallKinds = batch.DescribedCalls() };
        _lastSent = batch.Reference;
        _link.OwnBodies.Add(batch.Reference, batch.Checksum);
        if (_open.Count == 0)
            _progressAt = _ports.Clock.Now;
        batch.SentAt = _ports.Clock.Now;
        _open.Enqueue(batch);
        _inFlight += batch.Count;
        _window.Open(sequence, batch.Bytes, _ports.Clock.Now);
        if (!ThroughLeader)
            PushToAll(batch);
        if (!_leader.IsNone && !_proposeAgain && !_hasUnsentBodies)
            Propose(batch);
        ArmProgressTimer();
    }

    private void PushToAll(OriginBatch batch)
    {
        BatchReference reference = batch.Reference!;
        var push = new BodyPush(Body(batch), pulled: false);
        var skipped = new BodySkipped(reference.Id);
        int count = _settings.Validators.Count;
        int start = (int)(reference.Id.Sequence % count);
        for (int k = 0; k < count; k++)
        {
            int validator = (start + k) % count;
            NodeId to = _settings.Validators[validator];
            if (!_window.Reaches(validator) || _link.Send(to, push, TrafficClass.Bulk) == SendResult.Full)
                _link.Send(to, skipped, TrafficClass.Control);
        }
    }

    private void Propose(OriginBatch batch)
    {
        if (Send(new Proposal([batch.Reference!], ThroughLeader ? Body(batch) : null)))
            batch.IsProposed = true;
        else if (ThroughLeader)
            _hasUnsentBodies = true;
        else
            _proposeAgain = true;
    }

    /// <summary>Proposes every batch that is not final, in order. Sends no body again: a leader that lacks one pulls it.</summary>
    /// <param name="from">The first sequence that the leader may lack; earlier ones are in its log.</param>
    private void ProposeAll(long from = 0)
    {
        _proposeAgain = false;
        if (_leader.IsNone || _open.Count == 0)
            return;
        BatchReference[] again =
            [.. _open.Where(b => b.IsProposed || !ThroughLeader).Select(b => b.Reference!).Where(r => r.Id.Sequence >= from)];
        if (again.Length > 0 && !Send(new Proposal(again, null)))
            _proposeAgain = true;
        else if (ThroughLeader)
            ProposeUnsentBodies();
    }

    /// <summary>Repeats no reference first: a large body needs an empty connection, and would never get one.</summary>
    private void ProposeUnsentBodies()
    {
        _hasUnsentBodies = false;
        foreach (OriginBatch batch in _open.Where(b => !b.IsProposed))
        {
            Propose(batch);
            if (_hasUnsentBodies)
                return;
        }
    }

    private bool Send(Proposal proposal) =>
        _link.Send(_leader, proposal, ThroughLeader ? TrafficClass.Bulk : TrafficClass.Control) == SendResult.Accepted;

    private void Follow(Term term, NodeId leader)
    {
        if (term < _term || !term.IsWithinReachOf(_term) || (term == _term && leader == _leader))
            return;
        _term = term;
        _leader = leader;
        _progressAt = _ports.Clock.Now;
        ProposeAll();
    }

    private void OnProposalRejected(ProposalRejected rejected)
    {
        if (rejected.First.Incarnation != _incarnation || rejected.Term < _term)
            return;
        switch (rejected.Reason)
        {
            case ProposalRejection.NotLeader:
                if (!rejected.LeaderHint.IsNone && (rejected.Term > _term || rejected.LeaderHint != _leader))
                    Follow(rejected.Term, rejected.LeaderHint);
                break;
            case ProposalRejection.Gap:
                ProposeAll(rejected.First.Sequence);
                break;
            case ProposalRejection.StaleIncarnation when !_hasFinalBatch:
                TakeLaterIncarnation();
                break;
            case ProposalRejection.StaleIncarnation:
                throw new InvariantException(_settings.Self, $"batch {rejected.First} was rejected as one of an old incarnation, after "
                    + "earlier ones were final; another process seems to run as this node");
            default:
                ProposeAgainLater();
                break;
        }
    }

    /// <summary>The ledger knows a later incarnation: this node has lost its folder, and its clock is behind what it once was. No batch of
    /// the present incarnation can be applied, so all are sent again under a later one. The rejection does not say how much
    /// later.</summary>
    private void TakeLaterIncarnation()
    {
        OriginBatch[] unsent = [.. _open, .. _waiting];
        _open.Clear();
        _waiting.Clear();
        _owedBodies.Clear();
        foreach (OriginBatch batch in unsent)
        {
            batch.IsProposed = false;
            _waiting.Enqueue(batch);
        }
        (_window, _lastSequence, _lastSent, _inFlight) = (WindowOf(_settings), 0, null, 0);
        (_proposeAgain, _hasUnsentBodies) = (false, false);
        _incarnation += FirstLeap << (2 * Math.Min(_leaps++, LeapGrowthsMax));
        StoreIncarnation();
    }

    /// <summary>Proposes again after a delay. The leader is short of room, and an immediate retry would add to its load.</summary>
    private void ProposeAgainLater()
    {
        if (_proposeAgain)
            return;
        _proposeAgain = true;
        Context.System.Scheduler.ScheduleTellOnce(
            _settings.Replica.Heartbeat.ToTimeSpan(), Self, new Drained(_leader, TrafficClass.Control), Self);
    }

    private void OnFinal(long sequence, FinalityStamp stamp)
    {
        bool any = false;
        while (_open.TryPeek(out OriginBatch? batch) && batch.Reference!.Id.Sequence <= sequence)
        {
            _open.Dequeue();
            _inFlight -= batch.Count;
            any = true;
            _retransmission.RecordFinal(_ports.Clock.Now - batch.SentAt);
            _ports.Probe.On(new BatchFinal(_settings.Self, batch, stamp));
            BodyPool.Return(batch.Payload.Content);
            var settled = new BatchSettled(batch.Count, batch.Bytes);
            _link.Admission.Tell(settled);
            if (_settings.Origin.BatchesUnderWay > 0)
                _link.Batching.Tell(settled);
        }
        if (!any)
            return;
        _hasFinalBatch = true;
        _progressAt = _ports.Clock.Now;
        if (_settings.Origin.MaxInFlight > 0)
            SendWaiting();
    }

    private void Answer(NodeId asker, BodyPull pull)
    {
        if (!_owedBodies.TryGetValue(asker, out List<long>? owed))
            _owedBodies[asker] = owed = [];
        if (!_pulledBodies.TryGetValue(asker, out PulledBodies? sent))
            _pulledBodies[asker] = sent = new PulledBodies(_link, asker);
        HashSet<long> earlier = [.. owed];
        owed.AddRange(sent.NotUnderWay(pull.References).Where(r => r.Id.Incarnation == _incarnation && !earlier.Contains(r.Id.Sequence))
            .Select(r => r.Id.Sequence));
        SendOwedBodies(asker);
    }

    /// <summary>Sends requested bodies until the connection is full. Dropping the rest would leave one body for each time-out of the
    /// asker.</summary>
    private void SendOwedBodies(NodeId asker)
    {
        if (!_owedBodies.TryGetValue(asker, out List<long>? owed))
            return;
        int done = 0;
        foreach (long sequence in owed)
        {
            if (_open.FirstOrDefault(b => b.Reference!.Id.Sequence == sequence) is { } batch && !_pulledBodies[asker].TrySend(Body(batch)))
                break;
            done++;
        }
        owed.RemoveRange(0, done);
    }

    private void ArmBlockTimer()
    {
        if (_blockTimerArmed)
            return;
        _blockTimerArmed = true;
        Context.System.Scheduler.ScheduleTellOnce(BlockWait.ToTimeSpan(), Self, BlockTimedOut.Instance, Self);
    }

    /// <summary>If every batch is final and the window is still full, credits may have been lost with their connections. A validator
    /// answers the proposal of an applied batch with its credit, and a follower rejects every proposal.</summary>
    private void AskForCredits()
    {
        bool isQuiet = _ports.Clock.Now - _creditedAt >= BlockWait;
        if (!_blocked || _open.Count > 0 || !isQuiet || _lastSent is not { } last)
            return;
        var question = new Proposal([last], null);
        for (int validator = 0; validator < _settings.Validators.Count; validator++)
        {
            if (_window.HasCredited(validator, last.Id.Sequence))
                continue;
            _link.Send(_settings.Validators[validator], question, TrafficClass.Control);
            _window.Asked(validator, _ports.Clock.Now);
        }
    }

    /// <summary>Arms the timeout for progress. Sets a new timer only when the deadline moved closer or the last timer fired.</summary>
    private void ArmProgressTimer()
    {
        VirtualTime due = _progressAt + _retransmission.Timeout;
        if (due >= _progressTimeoutAt)
            return;
        _progressTimeoutAt = due;
        var left = Duration.Max(Duration.Zero, due - _ports.Clock.Now);
        // Akka timers count in ticks of 100 ns. One extra tick prevents an early wake-up.
        Context.System.Scheduler.ScheduleTellOnce(left.ToTimeSpan() + TimeSpan.FromTicks(1), Self, new ProgressTimeout(due), Self);
    }

    /// <summary>Proposes again when nothing became final for too long: a reference or its final notice was lost, or the leader is gone and
    /// no successor has announced itself. From the second attempt on, also sends the first reference to all other validators, which forward
    /// it and name their leader. This node never guesses the leader.</summary>
    private void OnProgressTimeout()
    {
        if (_open.Count == 0)
            return;
        if (_ports.Clock.Now - _progressAt >= _retransmission.Timeout)
        {
            _progressAt = _ports.Clock.Now;
            ProposeAll();
            if (_leader.IsNone || _retransmission.Attempts > 0)
                FindLeader();
            _retransmission.RecordTimeout();
        }
        ArmProgressTimer();
    }

    private void FindLeader()
    {
        var first = new Proposal([_open.Peek().Reference!], null);
        foreach (NodeId validator in _settings.Validators.Where(v => v != _leader))
            _link.Send(validator, first, TrafficClass.Control);
    }

    private static BatchBody Body(OriginBatch batch) => new(batch.Reference!, batch.Payload) { IsTrusted = true };

    private static BatchDigest DescribedDigest(BatchId id, int count) =>
        BatchDigest.Described(
            StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Empty, id.Origin.Key), id.Incarnation), (id.Sequence << 24) ^ count));

    private sealed record ProgressTimeout(VirtualTime Due);

    private sealed class BlockTimedOut
    {
        public static readonly BlockTimedOut Instance = new();
    }

    private sealed class IncarnationDurable
    {
        public static readonly IncarnationDurable Instance = new();
    }
}

/// <summary>Reports that this node itself applied one of its own batches.</summary>
internal sealed record AppliedLocally(BatchId Id, VirtualTime CommittedAt);
