using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>Finds the share of a projected finality that an error of the costs can change. Timers and distance take as long whatever work
/// costs. Work waits behind other work, so its share grows as the busiest resource fills.</summary>
public static class FinalityWork
{
    private const double ShareMin = 0.001;
    private const double UtilisationMax = 0.98;
    private const double Nothing = 1e-9;

    /// <summary>The share, above 0 and at most 1; null unless the metric is a percentile of finality that the run has.</summary>
    /// <param name="metric">The metric.</param>
    /// <param name="projected">A simulation.</param>
    /// <param name="experiment">What was simulated.</param>
    public static double? ShareOf(LedgerMetric metric, RunResult projected, ExperimentDefinition experiment)
    {
        (double? milliseconds, double quantile) =
            metric == LedgerMetric.P50 ? (projected.Finality.P50, 0.5) : (projected.Finality.P95, 0.95);
        double tps = projected.Throughput.CommittedTps;
        if ((metric != LedgerMetric.P50 && metric != LedgerMetric.P95) || milliseconds / 1e3 is not (> 0 and double finality) || tps <= 0)
            return null;

        var waits = LatencyFloor.Of(WithoutCosts(experiment), tps);
        double service = LatencyFloor.Of(experiment, tps).WithoutBatching - waits.WithoutBatching;
        double queued = service / (1 - Math.Min(projected.Bottleneck.Utilisation, UtilisationMax));

        // The floor is that of one origin and one leader. Others may be a round trip further away at each of the two steps.
        double unexplained = finality - waits.Finality(quantile) - (2 * waits.InFlight);
        return Math.Round(Math.Clamp(Math.Max(queued, unexplained) / finality, ShareMin, 1), 4);
    }

    private static ExperimentDefinition WithoutCosts(ExperimentDefinition experiment) => experiment with
    {
        Costs = CostTable.InputNames.Aggregate(experiment.Costs with { Node = NodeCosts.None }, (costs, key) => costs.Scaled(key, Nothing)),
        Deployment = experiment.Deployment with { Hosts = [.. experiment.Deployment.Hosts.Select(host => host with { Disk = null })] },
    };
}
