using Aurigraph.Applications.Mixes;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Search;

/// <summary>The calls of a mix that a short window may miss, although they take a noticeable part of a core. While one runs, queries wait
/// and a backlog builds up. So a run that meets too few of them makes a design look better than it is.</summary>
internal static class RareCalls
{
    /// <summary>The usual window of 2,000 transactions holds ten calls of a kind with this share.</summary>
    private const double ShareMax = 0.005;

    /// <summary>A kind that runs for less of the time cannot delay more than the 0.1 % of queries that a probe may lose.</summary>
    private const double RunningMin = 0.001;

    /// <summary>A guess: lower quantiles depend mostly on the other transactions.</summary>
    private const double QuantileMin = 0.9;

    /// <summary>Seconds that a run needs to meet enough calls of each such kind; 0 without such a kind.</summary>
    /// <param name="experiment">Has the mix.</param>
    /// <param name="tps">The mean rate of the run, transactions per second; above 0.</param>
    public static double SecondsToSee(ExperimentDefinition experiment, double tps) =>
        KindsOf(experiment, tps).Select(kind => LongCalls.SecondsToMeet(tps * kind.Share)).DefaultIfEmpty().Max();

    /// <summary>Why the run would fail if it had met more rare calls; null if it would still pass. A search keeps the highest load that
    /// passed, which favours lucky runs. So a run must pass with one standard deviation more calls than it can expect.</summary>
    public static string? HiddenFailure(ExperimentDefinition experiment, RunResult result, PlanTarget target)
    {
        foreach (TransactionKind kind in KindsOf(experiment, target.Tps))
        {
            double expected = kind.Share * result.Finality.Count, unlucky = expected + Math.Sqrt(expected);
            long met = result.Kinds.FirstOrDefault(figures => figures.Name == kind.Name)?.Finality.Count ?? 0;
            // Without a call, the run says nothing about the transactions that wait for one.
            if (met > 0 && met < unlucky && FailingWithMore(result, target, unlucky / met) is { } failure)
                return $"{failure} with a few more calls of the kind `{kind.Name}`";
        }
        return null;
    }

    /// <summary>Slow transactions and failed queries are taken to grow in proportion to the calls. So with twice the calls, p99.5 must
    /// meet a limit on p99.</summary>
    private static string? FailingWithMore(RunResult result, PlanTarget target, double factor)
    {
        if (factor * (1 - result.Queries?.AnsweredShare) > LoadShares.RefusedMax)
            return "too many queries would go unanswered";
        return target.FinalityLimits.Where(limit => limit.Share >= QuantileMin)
            .Where(limit => FinalityMs(result.FinalityCurve, 100 - (100 * (1 - limit.Share) / factor)) > 1e3 * limit.Seconds)
            .Select(limit => $"{limit.Expression} would fail").FirstOrDefault();
    }

    private static IEnumerable<TransactionKind> KindsOf(ExperimentDefinition experiment, double tps) =>
        (experiment.Workload.Mix?.Kinds ?? []).Where(kind => kind.Share < ShareMax && tps * kind.Share * kind.CpuNs / 1e9 >= RunningMin);

    /// <summary>Interpolates a curve, which ends at the percentile 100.</summary>
    private static double FinalityMs(IReadOnlyList<PercentilePoint> curve, double percentile)
    {
        (PercentilePoint below, PercentilePoint above) = curve.Zip(curve.Skip(1)).First(pair => pair.Second.Percentile >= percentile);
        double along = (percentile - below.Percentile) / (above.Percentile - below.Percentile);
        return double.Lerp(below.Milliseconds, above.Milliseconds, along);
    }
}
