using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports.Profiles;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>A limit on the time of transactions or queries that a run has missed.</summary>
/// <param name="Path">Its metric, as a whole path.</param>
/// <param name="LimitMs">The limit.</param>
/// <param name="ActualMs">What the run measured.</param>
internal sealed record MissedLimit(string Path, double LimitMs, double ActualMs)
{
    /// <summary>A wait that sets the slow ones apart is named before a longer one, if it has at least this share of their time.</summary>
    private const double TellingShareMin = 0.3;

    private const string Queries = "queries.latency.";
    private static readonly string[] Times = ["finality.", "finalityCorrected.", "intervals.", KindMetrics.Prefix, Queries];

    public bool IsOfQueries => Path.StartsWith(Queries, StringComparison.Ordinal);

    /// <summary>The first such limit of a run; null if it has missed none.</summary>
    public static MissedLimit? Of(Evidence run)
    {
        foreach ((Threshold limit, ThresholdOutcome outcome) in run.Experiment.Thresholds.Zip(run.Result.Thresholds))
        {
            if (outcome is { Passed: false, Undecided: false, Actual: { } actual } && limit.Comparison is "<" or "<="
                && MetricTable.Find(limit.Metric)?.Metric is { Unit: MetricUnit.Milliseconds, Path: var path }
                && Array.Exists(Times, time => path.StartsWith(time, StringComparison.Ordinal)))
                return new MissedLimit(path, limit.Limit, actual);
        }
        return null;
    }

    /// <summary>Stands in for a limit where all transactions or all queries take too long.</summary>
    public static MissedLimit OfAll(bool areQueries) => new(areQueries ? $"{Queries}mean" : "finality.mean", LimitMs: 0, ActualMs: 0);

    /// <summary>The wait that is most to blame, with a sentence on it; null if nothing has finished. If the median meets the limit, that is
    /// the wait by which the slow ones differ from it.</summary>
    public (WaitPart Wait, string Finding)? Blame(RunProfile profile)
    {
        WaitProfile waits = IsOfQueries ? profile.Queries : profile.Transactions;
        bool isOfAll = Path.EndsWith(".mean", StringComparison.Ordinal) && !Path.StartsWith(KindMetrics.Prefix, StringComparison.Ordinal);
        IReadOnlyList<WaitPart> slow = WaitPart.Joined(isOfAll ? waits.Between(0, 1) : waits.From(ActualMs), byPhase: false);
        IReadOnlyList<WaitPart> usual = waits.Median;
        if (slow.Count == 0)
            return null;
        double totalMs = slow.Sum(part => part.Ms);
        WaitPart telling = slow.MaxBy(part => part.Ms - usual.Where(part.IsLike).Sum(like => like.Ms))!;
        bool isTail = usual.Sum(part => part.Ms) < LimitMs && telling.Ms >= TellingShareMin * totalMs;
        WaitPart blamed = isTail ? telling : slow.MaxBy(part => part.Ms)!;
        string subject = (isOfAll ? "On average, " : "The slow ") + (IsOfQueries ? "queries" : "transactions");
        return (blamed,
            $"{subject} take {NumberFormat.Elapsed(totalMs)}, and spend {NumberFormat.Elapsed(blamed.Ms)} of that "
            + $"{WaitWords.Spent(blamed)}.");
    }
}
