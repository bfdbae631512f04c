using Aurigraph.Consensus.Streaming;
using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>Chooses the validator that a subscriber follows: the first one of its <see cref="PublisherOrder"/> that keeps up. To find out
/// which do, the node asks validators for their applied index. Pure.</summary>
internal sealed class PublisherChoice
{
    private const int ChecksPerRound = 2;
    private const int QuestionsMax = 8;

    private readonly NodeSettings _settings;
    private readonly LagWatch _lag;
    private readonly ValidatorStandings _standings;
    private NodeId _leader;
    private NodeId[]? _candidates;
    private long _checks;

    // The node's position at the last check, and at the one before.
    private StreamPosition _last;
    private StreamPosition _earlier;

    public PublisherChoice(NodeSettings settings)
    {
        _settings = settings;
        _lag = new LagWatch(settings.Slowdown, settings.Self.Role == NodeRole.Slim ? settings.ObserverDelay : settings.StreamDelay);
        _standings = new ValidatorStandings(settings.Slowdown);
    }

    /// <summary>The validator that the node follows when all keep up.</summary>
    public NodeId Best => Candidates[0];

    // Computed when needed: most observers of a tree never turn to a validator.
    private NodeId[] Candidates => _candidates ??= [.. _settings.StreamMap.Under(_leader).For(_settings.Self).Select(v => v.Id)];

    /// <summary>Orders the validators for a new leader. Returns the validator that relieves it of this node; none if the publisher is not
    /// beside the leader, or is still the best.</summary>
    /// <remarks>The publisher works, so it is not exchanged for one beside the former leader, whose container may be dead. The
    /// order under the former leader decides among the others, because that order spreads the subscribers of each publisher.</remarks>
    public NodeId OnLeader(NodeId leader, NodeId publisher)
    {
        NodeId former = _leader;
        (_leader, _candidates) = (leader, null);
        if (publisher.IsNone || publisher.Role != NodeRole.Validator
            || !_settings.StreamMap.Under(leader).IsBesideLeader(publisher))
            return NodeId.None;
        PublisherOrder before = _settings.StreamMap.Under(former);
        return before.For(_settings.Self).Select(validator => validator.Id).Intersect(BetterThan(publisher))
            .FirstOrDefault(validator => !before.IsBesideLeader(validator));
    }

    /// <summary>Takes in the index of a validator other than the publisher. Returns whether it was asked for.</summary>
    public bool OnAnswer(NodeId from, LogIndex applied, LogIndex received, VirtualTime now)
    {
        if (!_standings.OnAnswer(from, applied, _earlier.Received, now))
            return false;
        _lag.OnAnswer(from, applied, received, now);
        if (applied < _earlier.Received)
            _lag.OnBehind(from);
        return true;
    }

    /// <summary>The delay of the entries that are due is not the publisher's fault.</summary>
    public void Excuse() => _lag.Excuse();

    /// <inheritdoc cref="LagWatch.OnLateEntries"/>
    public void OnLateEntries(VirtualTime now) => _lag.OnLateEntries(now);

    /// <summary>A validator could not continue the node's stream.</summary>
    public void OnUseless(NodeId validator, VirtualTime now) => _standings.OnLeft(validator, lags: false, now);

    /// <summary>Returns the next validator in order after one that has failed the node.</summary>
    /// <param name="failed">The publisher.</param>
    /// <param name="wasSilent">Whether it fell silent. The others were then asked, and those that gave no answer are passed over.</param>
    /// <param name="now">The time.</param>
    public NodeId After(NodeId failed, bool wasSilent, VirtualTime now)
    {
        OnUseless(failed, now);
        int next = Array.IndexOf(Candidates, failed) + 1;
        NodeId[] inTurn = [.. Candidates[next..], .. Candidates[..next]];
        return inTurn.FirstOrDefault(v => wasSilent && _standings.Has(v, LogIndex.Zero, now), inTurn[0]);
    }

    /// <summary>Judges a publisher that is heard. Returns the validator to change to; null to stay. Call it at each check.</summary>
    /// <param name="publisher">The validator that the node follows.</param>
    /// <param name="position">How far the node has come.</param>
    /// <param name="holdsUpStream">Whether the node is slower than its publisher, so that no other one would help.</param>
    /// <param name="now">The time.</param>
    public PublisherChange? Check(NodeId publisher, StreamPosition position, bool holdsUpStream, VirtualTime now)
    {
        (_earlier, _last) = (_last, position);
        _lag.Advance(position, now);
        if (holdsUpStream)
            _lag.Excuse();
        if (_lag.OverdueAt(now) is { } overdue)
            return LeaveLaggard(publisher, overdue, now);
        // Only the publisher keeps its log for a node that is behind.
        bool isCaughtUp = position.Received >= _earlier.Reported && _lag.Witness.IsNone && _lag.Suspect.IsNone;
        NodeId better = isCaughtUp ? BetterThan(publisher).FirstOrDefault(v => _standings.IsProven(v, now)) : NodeId.None;
        if (better.IsNone)
            return null;
        _standings.OnReturned(better, now);
        return new PublisherChange(better, IsWorthSnapshot: false);
    }

    /// <summary>Returns the validators to ask for their index now. Once a second these are one in turn, and those that are better than
    /// the publisher. If the node may leave at its next check, they are the first in order. Call it at each check.</summary>
    /// <param name="publisher">The validator that the node follows.</param>
    /// <param name="isFallingSilent">Whether the node leaves it at the next check unless it is heard.</param>
    /// <param name="now">The time.</param>
    public NodeId[] Ask(NodeId publisher, bool isFallingSilent, VirtualTime now)
    {
        (long round, long check) = Math.DivRem(++_checks, ChecksPerRound);
        NodeId[] others = [.. Candidates.Where(v => v != publisher)];
        IEnumerable<NodeId> wanted = [];
        if (isFallingSilent || _lag.OverdueAt(now + (CommittedStream.CheckInterval * _settings.Slowdown)) is not null)
            wanted = others.Take(QuestionsMax).Append(_lag.Witness);
        if (check == 0 && others.Length > 0)
            wanted = [.. wanted, .. BetterThan(publisher).Take(QuestionsMax), others[round % others.Length], _lag.Suspect];
        return Asked(wanted.Where(v => !v.IsNone && v != publisher).Distinct());
    }

    /// <summary>Returns the validators to ask for their index because the publisher may be dead.</summary>
    public NodeId[] AskOthers(NodeId publisher) => Asked(Candidates.Where(v => v != publisher).Take(QuestionsMax));

    /// <summary>Returns the change to the first validator that has answered its last question, and has more entries than the node; null if
    /// there is none.</summary>
    public PublisherChange? LeaveDead(NodeId publisher, LogIndex received, VirtualTime now)
    {
        NodeId next = Candidates.FirstOrDefault(v => v != publisher && !_standings.IsAsked(v) && _standings.Has(v, received.Next, now));
        if (next.IsNone)
            return null;
        OnUseless(publisher, now);
        // The publisher may only be paused, and then has kept the log for this node.
        return new PublisherChange(next, IsWorthSnapshot: false);
    }

    private NodeId[] Asked(IEnumerable<NodeId> validators)
    {
        NodeId[] asked = [.. validators];
        foreach (NodeId validator in asked)
            _standings.OnAsked(validator);
        return asked;
    }

    private PublisherChange? LeaveLaggard(NodeId publisher, LogIndex overdue, VirtualTime now)
    {
        NodeId ahead = Candidates.FirstOrDefault(v => v != publisher && _standings.Has(v, overdue, now));
        if (ahead.IsNone)
            return null;
        // A snapshot leaves a gap in an archive, which is worse than a late entry.
        bool archives = !_settings.Executes && _settings.Follow == StreamContent.Full;
        var change = new PublisherChange(ahead, IsWorthSnapshot: !archives || _lag.StandsStill(now));
        _lag.OnLeft(publisher, now);
        _standings.OnLeft(publisher, lags: true, now);
        return change;
    }

    private IEnumerable<NodeId> BetterThan(NodeId publisher) => Candidates.TakeWhile(v => v != publisher);
}
