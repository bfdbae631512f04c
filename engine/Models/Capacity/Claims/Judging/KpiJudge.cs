using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims.Judging;

/// <summary>Compares a threshold with a figure of the run at 70 % of the knee, or of the settings. A figure whose confidence interval
/// contains the threshold is not judged.</summary>
internal static class KpiJudge
{
    public static Judgement Judge(Claim claim, ProjectedScenario scenario)
    {
        ClaimMetric metric = claim.Metric!;
        if (metric.Of(scenario) is not { } figure)
            return Judgement.Not(metric.Basis == ClaimMetricBasis.Run && scenario.At70 is null ? "no run at 70 % of the knee"
                : $"no figure for {metric.Meaning}");
        string text = ClaimText.Of(figure.Value, metric.Unit, metric.Noun);
        if (metric.Basis == ClaimMetricBasis.Settings)
            return Judgement.By(claim, figure, figure.Sum.Length > 0 ? figure.Sum : $"the settings give {text}", true);
        RunResult run = scenario.At70!;
        string at = $"{text} at {NumberFormat.Short(run.Throughput.OfferedTps)} TPS, 70 % of the knee";
        if (metric.Basis == ClaimMetricBasis.Run && figure.Low is { } low && figure.High is { } high
            && claim.Comparison.Holds(low, claim.Claimed!.Value) != claim.Comparison.Holds(high, claim.Claimed.Value))
        {
            return new Judgement(ClaimOutcome.NotJudged,
                $"the simulation is too short to decide: {NumberFormat.Range(Whole(low, metric), Whole(high, metric))}",
                figure.Value, low, high);
        }
        return Judgement.By(claim, figure, at);
    }

    private static string Whole(double value, ClaimMetric metric) => $"{NumberFormat.Number(Math.Round(value))} {metric.Noun}".TrimEnd();
}
