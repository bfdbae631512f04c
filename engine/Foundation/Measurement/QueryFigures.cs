namespace Aurigraph.Measurement;

/// <summary>What became of the queries of balances that were due in the measurement window.</summary>
/// <param name="OfferedPerSecond">Queries per second that were due in the window.</param>
/// <param name="AnsweredPerSecond">Answers per second that arrived in the window.</param>
/// <param name="Refused">Queries that a node refused, or that found no node.</param>
/// <param name="Latency">Time from when a query was due until its client had the answer. Queries that were neither answered nor refused
/// count as unfinished.</param>
/// <param name="Staleness">When an answer arrived, the time since the commit of the oldest entry that it lacks; 0 if it lacks none. Empty
/// where the times of commits are unknown.</param>
public sealed record QueryFigures(
    double OfferedPerSecond, double AnsweredPerSecond, long Refused, Distribution Latency, Distribution Staleness)
{
    /// <summary>The number of queries that were due in the window.</summary>
    public long Due => Latency.Count + Latency.Unfinished + Refused;

    /// <summary>The share of them that was answered, from 0 to 1; null if none was due.</summary>
    public double? AnsweredShare => Due > 0 ? (double)Latency.Count / Due : null;

    /// <summary>The longest latency of the queries that were due in the first half of the window, in milliseconds; null if none of them
    /// was answered, or if the run ended before the window did.</summary>
    public double? FirstHalfMaxMs { get; init; }

    /// <summary>Whether at least a share of the queries was answered, and about as fast as they were offered. A lower rate is excused if
    /// no queue grew, as when the window ends in a peak of the load. Otherwise the slowest answers would have waited longer than those
    /// of the first half, by half of the missing part of the window.</summary>
    /// <param name="share">From 0 to 1.</param>
    public bool Reaches(double share)
    {
        if (Due == 0)
            return true;
        double missingMs = (1 - share) * Due / OfferedPerSecond * 1e3;
        bool noQueueGrew = Latency.Max - (FirstHalfMaxMs ?? Latency.P50) <= missingMs / 2;
        return AnsweredShare >= share && (AnsweredPerSecond >= share * OfferedPerSecond || noQueueGrew);
    }
}
