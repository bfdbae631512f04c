using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>Decides from whom a node takes the committed stream. An observer in a tree takes it from its parent. Other nodes are spread
/// round robin over the validators that do not lead (see <see cref="PublisherOrder"/>).</summary>
/// <remarks>When the publisher falls silent, gets stuck or refuses, the node continues with a validator from its last index. An observer
/// keeps its own children meanwhile, and returns once both it and its parent have caught up.</remarks>
internal sealed class Subscription(NodeSettings settings, IClock clock, NodeLink link, LogIndex received)
{
    private readonly Duration _silence = Duration.FromMilliseconds(1500) * settings.Slowdown;
    private readonly Duration _standstill = Duration.FromMilliseconds(6000) * settings.Slowdown;

    private bool _followsParent = !settings.Parent.IsNone;
    private bool _trustsParent = !settings.Parent.IsNone;
    private bool _wasAnswered;
    private int _detour;
    private Term _term;
    private NodeId _leader;
    private VirtualTime _subscribedAt = clock.Now;
    private VirtualTime _heardAt = clock.Now;
    private VirtualTime _progressAt;

    // The validator that this node left for its silence, until any publisher is heard.
    private NodeId _silent;

    // The last entry before a gap in the stream; null if there was none since the last subscription.
    private LogIndex? _gapAfter;

    // What the publisher had reported at the last check; null if it had not answered yet.
    private LogIndex? _reportedBefore;

    // The index that the parent must have for this node to return; null unless the parent was asked.
    private LogIndex? _returnsAt;

    /// <summary>The node that sends the stream; none if the next check must subscribe.</summary>
    public NodeId Publisher { get; private set; }

    /// <summary>The last index that this node has taken from the stream.</summary>
    public LogIndex Received { get; set; } = received;

    /// <summary>The last index that the publisher reported.</summary>
    public LogIndex Reported { get; private set; }

    /// <summary>Whether a publisher was heard recently. It stays true for as long as a change of publisher takes.</summary>
    public bool IsFed => clock.Now - _heardAt < _silence * 2;

    /// <summary>Whether a validator sends older entries, as fast as credit allows.</summary>
    public bool IsCatchingUp => !_followsParent && Reported > Received;

    /// <summary>Asks for the stream after <see cref="Received"/>. The validator is the one at this node's place in the round robin, shifted
    /// by one for each validator that failed it.</summary>
    public void Subscribe()
    {
        IReadOnlyList<NodeId> candidates = _followsParent ? [settings.Parent] : PublisherOrder.For(settings, _leader);
        Publisher = candidates[(settings.Subscribers.IndexOf(settings.Self) + _detour) % candidates.Count];
        _subscribedAt = _progressAt = clock.Now;
        (Reported, _reportedBefore, _returnsAt, _gapAfter) = (Received, null, null, null);
        Request(Publisher, settings.Follow);
    }

    /// <summary>Entries are missing, so the next check subscribes again unless they arrive first. They may be on their way, behind a
    /// window of an earlier subscription. If they were ignored, each subscription would spoil the next one.</summary>
    public void OnGap() => _gapAfter = Received;

    /// <summary>Leaves a publisher that sent a damaged body. The node does not return to such a parent.</summary>
    public void Distrust()
    {
        _trustsParent &= !_followsParent;
        MoveOn();
    }

    /// <summary>Takes note of a message of the stream. Returns whether it is from the publisher.</summary>
    public bool Hear(NodeId from, LogIndex reported)
    {
        if (from == _silent && from != Publisher)
            ReturnTo(from);
        if (from == Publisher)
        {
            (_heardAt, Reported, _wasAnswered, _silent) = (clock.Now, reported, true, NodeId.None);
            return true;
        }
        if (from == settings.Parent && !Publisher.IsNone && reported >= _returnsAt)
        {
            Request(Publisher, StreamContent.None);
            _followsParent = true;
            Subscribe();
        }
        else if (from.Role == NodeRole.Validator && !Publisher.IsNone)
        {
            // An earlier publisher. It would keep its log for this node, and later send it snapshots.
            Request(from, StreamContent.None);
        }
        return false;
    }

    /// <summary>Notes that the node received or applied something new.</summary>
    public void OnProgress() => _progressAt = clock.Now;

    /// <summary>Handles a refusal by a validator or by the parent.</summary>
    public void OnRefused(NodeId from, StreamRefused refused)
    {
        if (from != settings.Parent)
            OnLeader(refused.Term, refused.Leader);
        else if (_followsParent)
            MoveOn();
    }

    /// <summary>Leaves a validator that has become the leader or shares its container. Asks again if no validator has answered yet:
    /// before a cluster is founded, they ignore subscriptions.</summary>
    public void OnLeader(Term term, NodeId leader)
    {
        if (term < _term || !term.IsWithinReachOf(_term))
            return;
        NodeId former = _leader;
        (_term, _leader) = (term, leader);
        if (Publisher.IsNone || Publisher == leader || (!_wasAnswered && !_followsParent))
            Subscribe();
        else if (!_followsParent)
            LeaveContainerOfLeader(former);
    }

    /// <summary>The publisher works, so the node does not exchange it for one beside the former leader, whose container may be
    /// dead.</summary>
    private void LeaveContainerOfLeader(NodeId former)
    {
        IReadOnlyList<NodeId> candidates = PublisherOrder.For(settings, _leader);
        if (candidates.Contains(Publisher))
            return;
        IReadOnlyList<NodeId> trusted = PublisherOrder.For(settings, former);
        int place = settings.Subscribers.IndexOf(settings.Self) + _detour;
        for (int skipped = 0; skipped < candidates.Count; skipped++)
        {
            if (!trusted.Contains(candidates[(place + skipped) % candidates.Count]))
                continue;
            _detour += skipped;
            Subscribe();
            return;
        }
    }

    /// <summary>Checks the time-outs. The stream is stuck if the publisher reports more entries but sends none, although everything is
    /// applied and credited.</summary>
    /// <param name="isIdle">Whether this node has applied and archived all that it received. If not, it holds up the stream itself, and
    /// another publisher would only add a window of bodies.</param>
    public void Check(bool isIdle)
    {
        bool isStuck = Reported > Received && isIdle && clock.Now - _progressAt >= _standstill + settings.ObserverDelay;
        bool isSilent = clock.Now - VirtualTime.Max(_heardAt, _subscribedAt) >= _silence;
        if (isSilent && _silent.IsNone && !_followsParent && _heardAt > _subscribedAt)
            _silent = Publisher;
        if (Publisher.IsNone || _gapAfter == Received)
            Subscribe();
        else if (isStuck || isSilent)
            MoveOn();
        else if (_trustsParent && !_followsParent && _heardAt >= _subscribedAt)
            AskParent();
    }

    /// <summary>Asks for the parent's index once this node has caught up. The validator keeps sending until the parent answers.</summary>
    private void AskParent()
    {
        _returnsAt = Received >= _reportedBefore ? _reportedBefore : null;
        _reportedBefore = Reported;
        if (_returnsAt is not null)
            Request(settings.Parent, StreamContent.None);
    }

    /// <summary>The validator speaks again before any other has answered, so it was this node that was paused or cut off. That validator
    /// has kept the log for it meanwhile; the others have not, and may have only a snapshot.</summary>
    private void ReturnTo(NodeId validator)
    {
        IReadOnlyList<NodeId> candidates = PublisherOrder.For(settings, _leader);
        if (Publisher.IsNone || _followsParent || !candidates.Contains(validator))
            return;
        Request(Publisher, StreamContent.None);
        while (candidates[(settings.Subscribers.IndexOf(settings.Self) + _detour) % candidates.Count] != validator)
            _detour++;
        Subscribe();
    }

    private void MoveOn()
    {
        if (_followsParent)
            Request(settings.Parent, StreamContent.None);
        else
            _detour++;
        _followsParent = false;
        Subscribe();
    }

    private void Request(NodeId publisher, StreamContent content) =>
        link.Send(publisher, new StreamSubscribe(Received, content, settings.StreamWindow), TrafficClass.Control);
}
