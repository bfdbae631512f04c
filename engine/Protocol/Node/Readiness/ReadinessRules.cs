using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Readiness;

/// <summary>Decides whether a node is cut off or behind. Pure.</summary>
/// <remarks>An answer of the leader proves that messages pass in both directions, that a quorum works, and how far the log was committed
/// when the node asked. After a start or a silence, the node must apply that much before it serves. From then on it may lag a little.
/// <para>Under overload all admitting nodes may lag. Such a node stays ready while it makes progress and no other one keeps up, because
/// its clients would have nowhere to go. It still shows no balances.</para></remarks>
/// <param name="limits">The times.</param>
/// <param name="admits">Whether the node admits transactions.</param>
/// <param name="followsLog">Whether it applies the log. If not, it cannot be behind.</param>
/// <param name="startedAt">When it started. Answers to earlier questions were meant for an earlier start.</param>
internal sealed class ReadinessRules(ReadinessLimits limits, bool admits, bool followsLog, VirtualTime startedAt)
{
    // When the node asked the latest question that was answered; null until one is.
    private VirtualTime? _contactAt;

    // The highest index known to be committed, the one that must be applied by now, and the one that is due next with its time.
    private LogIndex _committed;
    private LogIndex _due;
    private (LogIndex Index, VirtualTime KnownAt) _dueNext;

    // The last applied index that was seen, and when it last rose.
    private (LogIndex Index, VirtualTime At) _progress;

    // Whether the node has been up to date since it was last cut off.
    private bool _hasCaughtUp;

    // When the leader said that no other node serves clients; null if its last answer said that one does.
    private VirtualTime? _neededAt;

    /// <summary>Takes an answer of the leader.</summary>
    public void OnReport(CommitReport report, VirtualTime now)
    {
        if (report.AskedAt < startedAt || report.AskedAt > now || report.AskedAt < _contactAt)
            return;
        _neededAt = report.AnotherServes ? null : report.AskedAt;
        _committed = LogIndex.Max(_committed, report.Commit);
        if (IsCutOff(now))
            (_due, _dueNext, _hasCaughtUp) = (_committed, (_committed, now), false);
        _contactAt = report.AskedAt;
    }

    /// <summary>Judges the node. Call it at least once in each <see cref="ReadinessLimits.QueryInterval"/>.</summary>
    /// <param name="committed">The last index that the node itself knows to be committed.</param>
    /// <param name="applied">The last index that it has applied.</param>
    /// <param name="now">The time.</param>
    public Standing Judge(LogIndex committed, LogIndex applied, VirtualTime now)
    {
        Observe(committed, applied, now);
        if (IsCutOff(now))
        {
            string silence = _contactAt is { } last
                ? $"no leader with a quorum has answered for {NumberFormat.Span((now - last).Seconds)}"
                : "no leader with a quorum has answered since the node started";
            return new Standing(silence, silence, IsCutOff: true);
        }
        if (!followsLog || applied >= _due)
        {
            _hasCaughtUp = true;
            return default;
        }
        string lag = $"entry {_due} is committed, but entry {applied} is the last one applied";
        return new Standing(IsNeeded(now) ? null : lag, lag, IsCutOff: false);
    }

    private void Observe(LogIndex committed, LogIndex applied, VirtualTime now)
    {
        _committed = LogIndex.Max(_committed, committed);
        if (now - _dueNext.KnownAt >= limits.LagMax)
            (_due, _dueNext) = (_dueNext.Index, (_committed, now));
        if (applied > _progress.Index)
            _progress = (applied, now);
    }

    private bool IsCutOff(VirtualTime now) => !IsRecent(_contactAt, now);

    private bool IsNeeded(VirtualTime now) => admits && _hasCaughtUp && IsRecent(_neededAt, now) && IsRecent(_progress.At, now);

    private bool IsRecent(VirtualTime? moment, VirtualTime now) => moment is { } at && now - at < limits.SilenceMax;
}
