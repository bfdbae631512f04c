using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>The target of a plan.</summary>
/// <param name="Tps">Committed transactions per second, positive.</param>
/// <param name="Conditions">Conditions that must hold at that rate. Closed forms consider only upper limits of finality; a simulation
/// checks all conditions.</param>
public sealed record PlanTarget(double Tps, IReadOnlyList<Threshold> Conditions)
{
    private const string RateMetric = "committedTps";

    /// <summary>The conditions, and that nothing is lost.</summary>
    internal IReadOnlyList<Threshold> ServiceLevel =>
        [.. Conditions.Prepend(new Threshold("lost == 0", "lost", "==", 0)).DistinctBy(t => t.Expression)];

    /// <summary>What a run at the target must show: nothing lost, the rate, and the conditions.</summary>
    /// <param name="window">Length of the window. Random arrivals may fall three standard deviations short in it.</param>
    public IReadOnlyList<Threshold> Thresholds(Duration window)
    {
        double least = Math.Max(0, Math.Floor((Tps * LoadShares.CarriedByPlan) - (3 * Math.Sqrt(Tps / window.Seconds))));
        var carried = new Threshold(FormattableString.Invariant($"{RateMetric} >= {least:0}"), RateMetric, ">=", least);
        return [.. ServiceLevel.Skip(1).Prepend(carried).Prepend(ServiceLevel[0]).DistinctBy(t => t.Expression)];
    }

    /// <summary>Upper limits of finality: quantile, limit in seconds, and the condition as text. The mean counts as the median.</summary>
    internal IEnumerable<(double Share, double Seconds, string Expression)> FinalityLimits =>
        from condition in Conditions
        let percentile = condition.LimitedFinality is { } name ? name == "mean" ? 50 : Distribution.PercentileOf(name) : null
        where percentile is not null
        select (percentile.Value / 100, condition.Limit / 1000, condition.Expression);
}
