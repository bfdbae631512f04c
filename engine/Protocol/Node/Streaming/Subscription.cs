using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>Decides from whom a node takes the committed stream. An observer in a tree takes it from its parent. Other nodes take it
/// from the nearest validator that keeps up (see <see cref="PublisherChoice"/>).</summary>
/// <remarks>When the publisher falls silent, gets stuck or refuses, the node continues with a validator from its last index. An observer
/// keeps its own children meanwhile, and returns once both it and its parent have caught up.</remarks>
internal sealed class Subscription(NodeSettings settings, IClock clock, NodeLink link, LogIndex received)
{
    private const long PatienceMax = 16;

    private readonly Duration _silence = Duration.FromMilliseconds(1500) * settings.Slowdown;
    private readonly Duration _standstill = Duration.FromMilliseconds(6000) * settings.Slowdown;
    private readonly PublisherChoice _choice = new(settings);
    private readonly EntrySearch _search = new(settings.Validators);

    private bool _followsParent = !settings.Parent.IsNone;
    private bool _trustsParent = !settings.Parent.IsNone;
    private bool _wasAnswered;

    // Whether the publisher was heard since the last subscription. Times cannot tell: an earlier one may be heard at the same instant.
    private bool _hearsPublisher;

    // When the publisher was asked for a sign of life; null unless the next check of a fast stream must judge it.
    private VirtualTime? _doubtedAt;

    // By how much the time-outs are stretched, and whether that was raised since the last subscription.
    private long _patience = 1;
    private bool _hasRaisedPatience;
    private Term _term;
    private NodeId _leader;
    private VirtualTime _subscribedAt = clock.Now;
    private VirtualTime _heardAt = clock.Now;
    private LogIndex _reportedMax;
    private VirtualTime _progressAt;
    private LogIndex _subscribedAfter;

    // The validator that this node left for its silence, until any publisher is heard.
    private NodeId _silent;

    // The publisher of a fast stream that this node took for dead, and until when the node returns to it without a probation.
    private (NodeId Publisher, VirtualTime Until) _presumedDead;

    // The publisher that this node left although it worked, if it would rather go back than take a snapshot.
    private NodeId _wayBack;

    // The last entry before a gap in the stream; null if there was none since the last subscription.
    private LogIndex? _gapAfter;

    // What the publisher had reported at the last check; null if it had not answered yet.
    private LogIndex? _reportedBefore;

    // The index that the parent must have for this node to return; null unless the parent was asked.
    private LogIndex? _returnsAt;

    // How far the parent had come when it last refused. Before this node is there too, the parent would only refuse again, and each such
    // return would excuse a validator that lags.
    private LogIndex _refusedAt;

    /// <summary>The node that sends the stream; none if the next check must subscribe.</summary>
    public NodeId Publisher { get; private set; }

    /// <summary>The last index that this node has taken from the stream.</summary>
    public LogIndex Received { get; set; } = received;

    /// <summary>The last index that the publisher reported.</summary>
    public LogIndex Reported { get; private set; }

    /// <summary>Like <see cref="Reported"/>, but never beyond what a publisher has said. The node's own folder may be of another history,
    /// and children take this index as committed.</summary>
    public LogIndex Confirmed => LogIndex.Min(Reported, _reportedMax);

    /// <summary>Whether a publisher was heard recently. It stays true for as long as a change of publisher takes.</summary>
    public bool IsFed => clock.Now - _heardAt < _silence * 2;

    /// <summary>Whether a validator sends older entries, as fast as credit allows.</summary>
    public bool IsCatchingUp => !_followsParent && Reported > Received;

    /// <summary>Whether the node follows the publisher that it is meant to: its parent if it has one, otherwise its best
    /// validator.</summary>
    public bool FollowsBest => Publisher == (settings.Parent.IsNone ? _choice.Best : settings.Parent);

    private Duration Quiet => clock.Now - VirtualTime.Max(_heardAt, _subscribedAt);

    private Duration QuietMax => _silence * _patience;

    /// <summary>Asks for the stream after <see cref="Received"/>: from the same publisher again, or from the best one if there is
    /// none.</summary>
    public void Subscribe() => SubscribeTo(_followsParent ? settings.Parent : Publisher.IsNone ? _choice.Best : Publisher);

    /// <summary>Entries are missing, so the next check subscribes again unless they arrive first. They may be on their way, behind a
    /// window of an earlier subscription. If they were ignored, each subscription would spoil the next one.</summary>
    public void OnGap() => _gapAfter = Received;

    /// <summary>Leaves a publisher that sent a damaged body. The node does not return to such a parent.</summary>
    public void Distrust()
    {
        _trustsParent &= !_followsParent;
        MoveOn();
        // That publisher still delivers, but it was not left for being slow, so its late entries must not stretch the time-outs.
        _hasRaisedPatience = true;
    }

    /// <summary>Takes note of a message of the stream. Returns whether it is from the publisher.</summary>
    /// <param name="from">The sender.</param>
    /// <param name="reported">The index that it reports.</param>
    /// <param name="hasContent">Whether it has entries or state. It may then have waited on its way, so it answers no question.</param>
    public bool Hear(NodeId from, LogIndex reported, bool hasContent)
    {
        bool wasOnlySlow = from == _presumedDead.Publisher && clock.Now < _presumedDead.Until && reported >= Received;
        if ((from == _silent || wasOnlySlow) && from != Publisher)
            ReturnTo(from);
        if (from == Publisher)
        {
            (_heardAt, Reported, _silent) = (clock.Now, reported, NodeId.None);
            _reportedMax = LogIndex.Max(_reportedMax, reported);
            _wasAnswered = _hearsPublisher = true;
            _patience = reported <= Received ? 1 : _patience;
            return true;
        }
        if (hasContent)
            OnLateEntries();
        if (from == settings.Parent && !Publisher.IsNone && reported >= _returnsAt)
        {
            Request(Publisher, StreamContent.None);
            _followsParent = true;
            Subscribe();
        }
        else if (from.Role == NodeRole.Validator && !Publisher.IsNone
            && (hasContent || !_choice.OnAnswer(from, reported, Received, clock.Now)))
        {
            // An earlier publisher. It would keep its log for this node, and later send it snapshots.
            Request(from, StreamContent.None);
        }
        return false;
    }

    /// <summary>The publisher sends a snapshot. Returns false if the node goes back to its last one instead, which has the
    /// entries, or if it is an archive and turns to a validator that may have them.</summary>
    public bool AcceptsSnapshot()
    {
        _choice.Excuse();
        NodeId other = _wayBack.IsNone || Received > _subscribedAfter ? _search.InsteadOfSnapshot(Publisher, Received) : _wayBack;
        if (other.IsNone)
            return true;
        _choice.OnUseless(Publisher, clock.Now);
        ChangeTo(other);
        return false;
    }

    /// <summary>Notes that the node received or applied something new.</summary>
    public void OnProgress() => _progressAt = clock.Now;

    /// <summary>Handles a refusal by the parent, or by a validator that lacks the entries which an archive needs.</summary>
    public void OnRefused(NodeId from, StreamRefused refused)
    {
        if (from != settings.Parent)
        {
            _search.OnRefused(from, Received);
            OnLeader(refused.Term, refused.Leader);
        }
        else if (from == Publisher)
        {
            _refusedAt = Reported;
        }
        if (from == Publisher)
            MoveOn();
    }

    /// <summary>Leaves a validator that has become the leader or shares its container, unless it is the nearest. Starts anew if no
    /// validator has sent anything yet: before a cluster is founded, they ignore subscriptions.</summary>
    public void OnLeader(Term term, NodeId leader)
    {
        if (term < _term || !term.IsWithinReachOf(_term) || (term, leader) == (_term, _leader))
            return;
        bool isFirst = _leader.IsNone && Received == LogIndex.Zero;
        (_term, _leader) = (term, leader);
        NodeId relief = _choice.OnLeader(leader, Publisher);
        if (_followsParent)
            return;
        if (!_wasAnswered || (isFirst && Publisher != _choice.Best))
            SubscribeTo(_choice.Best);
        else if (!relief.IsNone)
            ChangeTo(relief);
    }

    /// <summary>Checks the time-outs. The stream is stuck if the publisher reports more entries but sends none, although everything is
    /// applied and credited.</summary>
    /// <param name="isIdle">Whether this node has applied and archived all that it received. If not, it holds up the stream itself, and
    /// another publisher would only add a window of bodies.</param>
    /// <param name="holdsUpStream">Whether so much waits in this node that its publisher may lack credit.</param>
    public void Check(bool isIdle, bool holdsUpStream)
    {
        bool isStuck = Reported > Received && isIdle && clock.Now - _progressAt >= (_standstill * _patience) + settings.ObserverDelay;
        bool isSilent = Quiet >= QuietMax;
        if (isSilent && _silent.IsNone && !_followsParent && _hearsPublisher)
            _silent = Publisher;
        if (Publisher.IsNone || _gapAfter == Received)
            Subscribe();
        else if (isStuck || isSilent)
            MoveOn();
        else if (!_followsParent)
            CompareValidators(holdsUpStream);
    }

    /// <summary>Looks for a publisher that has died amid a fast stream. After the usual time-out, the node would lack more than any other
    /// validator has in memory, and a disk that is busy with the log may never make up for that.</summary>
    /// <remarks>After half an election timeout of silence, the node asks the publisher and the other validators for their indices. It
    /// leaves after the other half if only the others have answered. So neither a publisher whose disk stalls nor a pause of this node is
    /// taken for a death. The node goes back if the publisher soon reports all that the node has. Otherwise a stall of several validators
    /// would leave all their subscribers with the one that recovered first.</remarks>
    /// <param name="reachesPublisher">Whether a question can be sent to the publisher.</param>
    /// <returns>When to call this again; null once the publisher has answered or was left.</returns>
    public Duration? CheckFastStream(bool reachesPublisher)
    {
        Duration patience = settings.Replica.ElectionTimeoutMin * _patience / 2;
        (VirtualTime? doubtedAt, _doubtedAt) = (_doubtedAt, null);
        if (_followsParent || !_hearsPublisher || _heardAt >= doubtedAt || patience * 2 >= QuietMax || Quiet >= QuietMax)
            return null;
        if (Quiet < patience)
            return patience / 2;
        if (doubtedAt is not null && _choice.LeaveDead(Publisher, Received, clock.Now) is { } change)
        {
            (NodeId, VirtualTime) left = (Publisher, clock.Now + _standstill);
            Change(change);
            _presumedDead = left;
            return null;
        }
        _doubtedAt = clock.Now;
        NodeId[] others = _choice.AskOthers(Publisher);
        foreach (NodeId validator in reachesPublisher ? [.. others, Publisher] : others)
            link.Send(validator, StreamSubscribe.Question, TrafficClass.Control);
        return patience;
    }

    /// <summary>A publisher that this node has left still delivers, so it was slow and not dead. Each change wastes a window of entries
    /// and crowds the link further, so the node waits twice as long for the next publisher, until it has caught up.</summary>
    private void OnLateEntries()
    {
        _choice.OnLateEntries(clock.Now);
        if (!_hasRaisedPatience)
            (_patience, _hasRaisedPatience) = (Math.Min(2 * _patience, PatienceMax), true);
    }

    private void CompareValidators(bool holdsUpStream)
    {
        if (_choice.Check(Publisher, new StreamPosition(Received, Reported), holdsUpStream, clock.Now) is { } change)
        {
            Change(change);
            return;
        }
        bool isFallingSilent = Quiet + (CommittedStream.CheckInterval * settings.Slowdown) >= QuietMax;
        foreach (NodeId validator in _choice.Ask(Publisher, isFallingSilent, clock.Now))
            link.Send(validator, StreamSubscribe.Question, TrafficClass.Control);
        if (_trustsParent && _hearsPublisher)
            AskParent();
    }

    /// <summary>Asks for the parent's index once this node has caught up. The validator keeps sending until the parent answers.</summary>
    private void AskParent()
    {
        _returnsAt = Received >= _reportedBefore && Received >= _refusedAt ? _reportedBefore : null;
        _reportedBefore = Reported;
        if (_returnsAt is not null)
            Request(settings.Parent, StreamContent.None);
    }

    /// <summary>The validator speaks again, so it was not dead. If no other one has answered yet, it was this node that was paused or cut
    /// off. That validator has kept the log for it meanwhile; the others have not, and may have only a snapshot.</summary>
    private void ReturnTo(NodeId validator)
    {
        if (!Publisher.IsNone && !_followsParent)
            ChangeTo(validator);
    }

    private void MoveOn()
    {
        if (_followsParent)
            Request(settings.Parent, StreamContent.None);
        NodeId next = _followsParent ? _choice.Best : _choice.After(Publisher, wasSilent: Quiet >= QuietMax, clock.Now);
        _followsParent = false;
        SubscribeTo(next);
    }

    private void Change(PublisherChange change)
    {
        NodeId former = Publisher;
        ChangeTo(change.To);
        _wayBack = change.IsWorthSnapshot ? NodeId.None : former;
    }

    private void ChangeTo(NodeId validator)
    {
        Request(Publisher, StreamContent.None);
        SubscribeTo(validator);
    }

    private void SubscribeTo(NodeId publisher)
    {
        (Publisher, _wayBack, _hearsPublisher, _hasRaisedPatience) = (publisher, NodeId.None, false, false);
        _subscribedAt = _progressAt = clock.Now;
        _presumedDead = _presumedDead.Publisher == publisher ? default : _presumedDead;
        (Reported, _subscribedAfter, _reportedBefore, _returnsAt, _gapAfter) = (Received, Received, null, null, null);
        _choice.Excuse();
        _search.OnSubscribed(publisher, Received);
        Request(publisher, settings.Follow);
    }

    private void Request(NodeId publisher, StreamContent content) =>
        link.Send(publisher, new StreamSubscribe(Received, content, settings.StreamWindow), TrafficClass.Control);
}
