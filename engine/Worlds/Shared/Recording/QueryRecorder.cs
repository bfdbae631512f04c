using Aurigraph.Measurement;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients.Queries;

namespace Aurigraph.Worlds.Recording;

/// <summary>Measures the queries of balances that were due in the measurement window. Not thread-safe.</summary>
/// <param name="window">The measurement window.</param>
/// <param name="commits">Knows when entries were committed; null if that is unknown, so that staleness is not measured.</param>
public sealed class QueryRecorder(RunWindow window, CommitRecorder? commits)
{
    /// <summary>A group is recorded in at most so many parts, each with the latency of its middle query.</summary>
    private const int PartsMax = 8;

    private readonly LatencyHistogram _latency = new();
    private readonly LatencyHistogram _staleness = new();
    private long _due;
    private long _answeredInWindow;
    private long _refused;
    private Duration? _firstHalfMax;
    private Waiting _givenUp = new(LatencyHistogram.Range, 0);

    /// <summary>Records a step of some queries.</summary>
    public void On(Queried queried, VirtualTime now)
    {
        QueryGroup group = queried.Group;
        if (queried.Step == QueryStep.Answered && window.Contains(now))
            _answeredInWindow += group.Count;
        if (!window.Contains(group.First))
            return;
        if (queried.Step == QueryStep.Due)
            _due += group.Count;
        else if (queried.Step == QueryStep.Answered)
            OnAnswered(group, queried.Applied, now);
        else if (queried.Step == QueryStep.Refused)
            _refused += group.Count;
        else
            _givenUp = new Waiting(Duration.Min(_givenUp.AtLeast, Since(group.Last, now)), _givenUp.Count + group.Count);
    }

    /// <summary>The figures of a run that ended at an instant.</summary>
    public QueryFigures Figures(VirtualTime end)
    {
        double seconds = Math.Max(1e-9, window.Until(end).Length.Seconds);
        Waiting[] unanswered = [_givenUp, new(Since(window.End, end), _due - _latency.Count - _refused - _givenUp.Count)];
        var latency = new CensoredLatencies(_latency, Array.FindAll(unanswered, waiting => waiting.Count > 0));
        return new QueryFigures(
            _due / seconds, _answeredInWindow / seconds, _refused, latency.ToDistribution(), _staleness.ToDistribution())
        {
            FirstHalfMaxMs = end < window.End ? null : _firstHalfMax?.Milliseconds,
        };
    }

    private static Duration Since(VirtualTime then, VirtualTime now) => VirtualTime.Max(then, now) - then;

    private void OnAnswered(QueryGroup group, LogIndex applied, VirtualTime now)
    {
        long size = (group.Count + PartsMax - 1) / PartsMax;
        for (long from = 0; from < group.Count; from += size)
        {
            long count = Math.Min(size, group.Count - from);
            VirtualTime due = group.DueAt(from + ((count - 1) / 2));
            _latency.Record(Since(due, now), count);
            if (due < window.End - (window.Length / 2))
                _firstHalfMax = Duration.Max(_firstHalfMax ?? Duration.Zero, Since(due, now));
        }
        if (commits is not null)
            _staleness.Record(commits.StalenessOf(applied, now), group.Count);
    }
}
