using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>Decides when a subscriber lags because of its publisher. It notes an index that another validator has applied, and measures
/// how long that entry takes to arrive. If all validators are equally slow, no entry is late. Pure.</summary>
/// <remarks>A slow link of the node itself looks just like a slow link of its publisher. So the node tries one other validator, and then
/// makes no further attempt for a while unless that one has helped.</remarks>
/// <param name="slowdown">The factor of a scale model.</param>
/// <param name="collectTime">How long a publisher may collect entries for this node.</param>
internal sealed class LagWatch(double slowdown, Duration collectTime)
{
    private const int PauseDoublingsMax = 4;

    // An overloaded node catches up for a moment after any change, because a backlog comes in large messages.
    private const int TimelyEntriesMin = 10;

    // Longer than the stalls of a healthy validator, such as a checkpoint on a shared disk.
    private readonly Duration _lateAfter = (Duration.FromMilliseconds(750) * slowdown) + collectTime;
    private readonly Duration _backlogLateAfter = (Duration.FromMilliseconds(2750) * slowdown) + collectTime;
    private readonly Duration _standstill = (Duration.FromSeconds(2) * slowdown) + collectTime;
    private readonly Duration _firstPause = Duration.FromSeconds(30) * slowdown;

    private Mark? _awaited;
    private StreamPosition _position;
    private VirtualTime _advancedAt;

    // The highest index that any validator has answered, and by how many entries the node was behind it then.
    private LogIndex _front;
    private long _gap;

    // The changes of publisher that have not helped so far, and when the next one is allowed.
    private int _attempts;
    private VirtualTime _pausedUntil;
    private int _timelyInARow;

    /// <summary>The validator that the node last left for its lag, until it is known that leaving it has helped; otherwise none.</summary>
    public NodeId Suspect { get; private set; }

    /// <summary>The validator that had the entry which the node waits for; none if it waits for no entry.</summary>
    public NodeId Witness => _awaited?.Witness ?? NodeId.None;

    /// <summary>Takes in the applied index of a validator other than the publisher.</summary>
    public void OnAnswer(NodeId from, LogIndex applied, LogIndex received, VirtualTime now)
    {
        if (applied < _front || applied < received)
            return;
        (_front, _gap) = (applied, applied - received);
        if (_awaited is null || received >= _awaited.Index)
            _awaited = new Mark(from, applied, received, now);
    }

    /// <summary>A validator is well behind the node. If the node has left it for its lag, it was right to do so.</summary>
    /// <remarks>The pause goes on. Sending the stream may be what made that validator lag, and the next one would then lag too.</remarks>
    public void OnBehind(NodeId validator)
    {
        if (validator == Suspect)
            Suspect = NodeId.None;
    }

    /// <summary>Takes note of the node's progress. Call it at each check.</summary>
    public void Advance(StreamPosition position, VirtualTime now)
    {
        if (position.Received > _position.Received)
            _advancedAt = now;
        _position = position;
        if (_awaited is null || position.Received < _awaited.Index)
            return;
        _timelyInARow = now - _awaited.At < _lateAfter ? Math.Min(_timelyInARow + 1, TimelyEntriesMin) : 0;
        if (_timelyInARow == TimelyEntriesMin)
            EndPause();
        _awaited = null;
    }

    /// <summary>An earlier publisher's entries still arrive. The new ones may wait behind them, so this is no standstill.</summary>
    public void OnLateEntries(VirtualTime now) => _advancedAt = now;

    /// <summary>Forgets the awaited entry, because the publisher is not to blame for its delay.</summary>
    public void Excuse() => _awaited = null;

    /// <summary>Whether the node receives nothing any more.</summary>
    public bool StandsStill(VirtualTime now) => now - _advancedAt >= _standstill;

    /// <summary>The entry for which the node should leave its publisher at a time, unless it arrives first; null if there is
    /// none.</summary>
    public LogIndex? OverdueAt(VirtualTime time)
    {
        if (_awaited is not { } awaited)
            return null;
        Duration waited = time - awaited.At;
        if (_position.Reported <= _position.Received)
            return waited >= _lateAfter && (time >= _pausedUntil || StandsStill(time)) ? awaited.Index : null;
        // The publisher has more, so the node may be catching up, from a log that no other validator has kept for it.
        bool losesGround = _position.Received > awaited.Received && _gap >= awaited.Index - awaited.Received;
        return losesGround && waited >= _backlogLateAfter && time >= _pausedUntil ? awaited.Index : null;
    }

    /// <summary>The node tries another validator.</summary>
    public void OnLeft(NodeId publisher, VirtualTime now)
    {
        _pausedUntil = now + (_firstPause * (1L << Math.Min(_attempts++, PauseDoublingsMax)));
        (Suspect, _advancedAt, _timelyInARow) = (publisher, now, 0);
    }

    private void EndPause() => (Suspect, _attempts, _pausedUntil) = (NodeId.None, 0, VirtualTime.Zero);

    /// <summary>An index that a validator had applied at a time, and what the node had received then.</summary>
    private sealed record Mark(NodeId Witness, LogIndex Index, LogIndex Received, VirtualTime At);
}
