using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>The times in which a leader waited for <c>consensus.appendDelay</c>: from a proposal until its next append, and no longer than
/// that delay. A waiting leader holds back all its output, so a transaction can meet several such times.</summary>
public sealed class AppendWaits
{
    /// <summary>So many of the latest waits are kept at least. A batch that took longer counts as having met only these.</summary>
    private const int WaitsMin = 1 << 15;

    // The latest waits in order, and for each the sum of those before it. Only the last one can be open.
    private readonly List<long> _starts = [];
    private readonly List<(Duration Before, Duration Length)> _waits = [];
    private NodeId _waiting = NodeId.None;

    /// <summary>The configured delay.</summary>
    public Duration Delay { get; set; }

    /// <summary>A leader proposed an entry.</summary>
    public void OnProposed(NodeId leader, VirtualTime now)
    {
        if (Delay == Duration.Zero || _waiting == leader)
            return;
        _waits.Add((Until(now), Delay));
        _starts.Add(now.Nanoseconds);
        _waiting = leader;
        if (_waits.Count < 2 * WaitsMin)
            return;
        _waits.RemoveRange(0, WaitsMin);
        _starts.RemoveRange(0, WaitsMin);
    }

    /// <summary>A validator appended to its log, or died.</summary>
    public void OnEnded(NodeId node, VirtualTime now)
    {
        if (node != _waiting)
            return;
        _waits[^1] = (_waits[^1].Before, Until(now) - _waits[^1].Before);
        _waiting = NodeId.None;
    }

    /// <summary>The time that leaders have waited between two instants.</summary>
    public Duration Between(VirtualTime start, VirtualTime end) => Until(end) - Until(start);

    private Duration Until(VirtualTime time)
    {
        int found = _starts.BinarySearch(time.Nanoseconds);
        int last = found >= 0 ? found : ~found - 1;
        return last < 0 ? _waits.FirstOrDefault().Before
            : _waits[last].Before + Duration.Min(_waits[last].Length, new Duration(time.Nanoseconds - _starts[last]));
    }
}
