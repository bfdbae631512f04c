using Aurigraph.Applications.Mixes;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>The calls of a mix that a short window may miss, although they take a noticeable part of a core. While one runs, queries wait
/// and a backlog builds up. So a run that meets too few of them makes a design look better than it is.</summary>
internal static class RareCalls
{
    /// <summary>The usual window of 2,000 transactions holds ten calls of a kind with this share.</summary>
    private const double ShareMax = 0.005;

    /// <summary>The share of its queries that a probe may lose. A kind that runs for less of the time cannot delay more of them.</summary>
    private const double QueriesLostMax = 0.001;

    /// <summary>A node that is further behind refuses queries.</summary>
    private const double LagSecondsMax = 1;

    /// <summary>A guess: lower quantiles depend mostly on the other transactions.</summary>
    private const double QuantileMin = 0.9;

    /// <summary>Seconds that a run needs to meet enough calls of each such kind; 0 without such a kind.</summary>
    /// <param name="experiment">Has the mix.</param>
    /// <param name="tps">The mean rate of the run, transactions per second; above 0.</param>
    public static double SecondsToSee(ExperimentDefinition experiment, double tps) =>
        KindsOf(experiment, tps).Select(kind => LongCalls.SecondsToMeet(tps * kind.Share)).DefaultIfEmpty().Max();

    /// <summary>Why a longer run would probably fail, although this one has passed; null if it would not. A search keeps the highest load
    /// that passed, which favours lucky runs. So a run must have room for one standard deviation more calls than it can expect.
    /// Calls meet each other too seldom for any run to show how often, so a <see cref="CallQueue"/> judges that.</summary>
    public static string? HiddenFailure(ExperimentDefinition experiment, RunResult result, PlanTarget target) =>
        FailureByMoreCalls(experiment, result, target) ?? FailureByMeetingCalls(experiment, result, target);

    private static string? FailureByMoreCalls(ExperimentDefinition experiment, RunResult result, PlanTarget target)
    {
        foreach (TransactionKind kind in KindsOf(experiment, target.Tps))
        {
            // Queries fail in clusters when calls meet, and the next cluster may be ten times as large as any that this run has seen.
            if (result.Queries?.AnsweredShare < 1)
                return $"some queries failed, and calls of the kind `{kind.Name}` may make many more fail in a longer run";
            double expected = kind.Share * result.Finality.Count, unlucky = expected + Math.Sqrt(expected);
            long met = FinalityOf(kind, result)?.Count ?? 0;
            // Without a call, the run says nothing about the transactions that wait for one.
            if (met > 0 && met < unlucky && LimitBrokenByMore(result, target, unlucky / met) is { } limit)
                return $"{limit} would fail with a few more calls of the kind `{kind.Name}`";
        }
        return null;
    }

    private static string? FailureByMeetingCalls(ExperimentDefinition experiment, RunResult result, PlanTarget target)
    {
        TransactionKind[] kinds = [.. KindsOf(experiment, target.Tps)];
        if (kinds.Length == 0 || result.Finality.P50 / 1e3 is not { } usual)
            return null;
        // A call that shares its core takes longer than its CPU time.
        double Seconds(TransactionKind kind) => Math.Max(kind.CpuNs / 1e9, (FinalityOf(kind, result)?.P50 / 1e3 ?? 0) - usual);
        var queue = new CallQueue(experiment.Workload, target.Tps, [.. kinds.Select(kind => (kind.Share, Seconds(kind)))]);
        string cause = $"in a longer run, when calls of the kind `{kinds.MaxBy(Seconds)!.Name}` meet";
        foreach ((double share, double seconds, string expression) in target.FinalityLimits)
        {
            if (queue.ShareHeldUp(Math.Max(0, seconds - usual), executions: 1) > 1 - share)
                return $"{expression} would fail {cause}";
        }
        if (result.Queries?.Staleness.P50 / 1e3 is not { } usualLag)
            return null;
        // A business node gets an entry only after a validator has executed it.
        int executions = experiment.Workload.SubmitTo == NodeRole.Validator ? 1 : 2;
        double lagLeft = Math.Max(0, (LagSecondsMax * experiment.Live.Slowdown) - usualLag);
        return queue.ShareHeldUp(lagLeft, executions) > QueriesLostMax ? $"too many queries would fail {cause}" : null;
    }

    private static Distribution? FinalityOf(TransactionKind kind, RunResult result) =>
        result.Kinds.FirstOrDefault(figures => figures.Name == kind.Name)?.Finality;

    /// <summary>The slow transactions are taken to grow in proportion to the calls. So with twice the calls, p99.5 must meet a limit on
    /// p99.</summary>
    private static string? LimitBrokenByMore(RunResult result, PlanTarget target, double factor) => target.FinalityLimits
        .Where(limit => limit.Share >= QuantileMin)
        .Where(limit => FinalityMs(result.FinalityCurve, 100 - (100 * (1 - limit.Share) / factor)) > 1e3 * limit.Seconds)
        .Select(limit => limit.Expression).FirstOrDefault();

    private static IEnumerable<TransactionKind> KindsOf(ExperimentDefinition experiment, double tps) =>
        (experiment.Workload.Mix?.Kinds ?? [])
            .Where(kind => kind.Share < ShareMax && tps * kind.Share * kind.CpuNs / 1e9 >= QueriesLostMax);

    /// <summary>Interpolates a curve, which ends at the percentile 100.</summary>
    private static double FinalityMs(IReadOnlyList<PercentilePoint> curve, double percentile)
    {
        (PercentilePoint below, PercentilePoint above) = curve.Zip(curve.Skip(1)).First(pair => pair.Second.Percentile >= percentile);
        double along = (percentile - below.Percentile) / (above.Percentile - below.Percentile);
        return double.Lerp(below.Milliseconds, above.Milliseconds, along);
    }
}
