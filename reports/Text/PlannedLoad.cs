using System.Globalization;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Judgement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>What a scenario plans for, and what to do if a run does not carry it. The planned rate is the highest of the stages. The
/// planned finality is the first upper limit among the thresholds, or else the default service level of <c>capacity</c>.</summary>
internal static class PlannedLoad
{
    /// <summary>Follows an offered rate that is only the mean of a changing load: " on average (the target is 1.0M TPS)". Empty for a
    /// constant load.</summary>
    public static string BesideMean(RunResult result, ExperimentDefinition experiment)
    {
        double peak = experiment.Workload.PeakRate, mean = experiment.Workload.MeanRate(experiment.Warmup, experiment.LoadTime);
        bool isMean = Math.Abs(result.Throughput.FirstAttemptTps - mean) < 0.05 * mean;
        return !isMean || mean >= LoadShares.Carried * peak ? ""
            : $" on average (the target is {NumberFormat.Short(peak)} TPS)";
    }

    /// <summary>A threshold that fails this run because of what it did not carry; null if it carried its load, or if no threshold would
    /// help.</summary>
    public static string? MissingThreshold(RunResult result, ExperimentDefinition experiment) => RunJudgement.Finding(result) switch
    {
        _ when result.Partial || result.Slowdown != 1 || RunJudgement.WaitedForLeader(result, experiment) => null,
        RunFinding.NodesBehind => $"node.lagMs.p95.max < {Time(RoundedDown(NodesBehind.Of(result)!.Nodes[^1].LagMs.P95!.Value / 2, 1))}",
        _ when RunJudgement.IsCarried(result) => null,
        _ when RunJudgement.CommittedLess(result.Throughput.ForClients()) =>
            (result.Throughput.GoodputTps is null ? "committedTps" : "goodputTps")
                + $" >= {Rate(RoundedDown(LoadShares.Carried * result.Throughput.FirstAttemptTps, 3))}",
        RunFinding.QueriesUnanswered =>
            $"answeredPerSecond >= {Rate(RoundedDown(LoadShares.Carried * result.Queries!.OfferedPerSecond, 3))}",
        _ => result.Throughput.InFlight > 0 ? "throughput.inFlight == 0" : null,
    };

    /// <summary>The command that searches for a design; null if the design carried its load, or if faults or the warm-up were in the
    /// way.</summary>
    /// <param name="result">The result.</param>
    /// <param name="experiment">The experiment.</param>
    /// <param name="scenario">The file and its overrides, quoted for a shell.</param>
    public static string? NextCommand(RunResult result, ExperimentDefinition experiment, string scenario)
    {
        RunFinding finding = RunJudgement.Finding(result);
        if (result.Partial || result.Slowdown != 1 || finding is RunFinding.Violation or RunFinding.NoLoad
            || (RunJudgement.IsCarried(result) && finding != RunFinding.NodesBehind) || RunJudgement.WaitedForLeader(result, experiment)
            || (result.Faults.Count > 0 && Shortfall.Of(result)?.Word != Shortfall.Overloaded) || experiment.Workload.PeakRate <= 0)
            return null;
        (string metric, double limitMs) = FinalityLimit(experiment);
        return $"{ProgramName.Text} plan {scenario} --target \"{Rate(experiment.Workload.PeakRate)}, finality.{metric} < {Time(limitMs)}\"";
    }

    private static (string Metric, double LimitMs) FinalityLimit(ExperimentDefinition experiment) =>
        experiment.Thresholds.Concat(DefaultServiceLevel.Standard.Conditions)
            .Where(t => t.LimitedFinality is not null).Select(t => (t.LimitedFinality!, t.Limit)).First();

    private static double RoundedDown(double value, int digits)
    {
        double step = Math.Pow(10, Math.Floor(Math.Log10(value)) + 1 - digits);
        return Math.Floor(value / step) * step;
    }

    private static string Time(double milliseconds) => string.Create(CultureInfo.InvariantCulture, $"{milliseconds:0.###}ms");

    private static string Rate(double perSecond) => perSecond switch
    {
        >= 1e6 => string.Create(CultureInfo.InvariantCulture, $"{perSecond / 1e6:0.######}M/s"),
        >= 1e3 => string.Create(CultureInfo.InvariantCulture, $"{perSecond / 1e3:0.###}K/s"),
        _ => string.Create(CultureInfo.InvariantCulture, $"{perSecond:0.###}/s"),
    };
}
