using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>The part of a projected finality that the error of the model can change. Timers and distance take as long whatever work
/// costs. Work waits behind other work, so its share grows as the busiest resource fills.</summary>
/// <param name="Share">The share of the work and of the machine's delays; above 0 and at most 1.</param>
/// <param name="IsNearLimit">Whether a small error of the costs decides if there is a queue.</param>
public sealed record FinalityWork(double Share, bool IsNearLimit)
{
    /// <summary>Timers fire late and machines pause, however little work there is. So many milliseconds of every finality count as work.
    /// A guess, chosen with the shipped ledger in view.</summary>
    private const double DelaysMs = 30;

    /// <summary>A round figure below the lowest use at which designs of scenarios/validation/busy had queues.</summary>
    private const double NearLimit = 0.6;

    private const double ShareMin = 0.001;
    private const double UtilisationMax = 0.98;
    private const double Nothing = 1e-9;

    /// <summary>The share of the finality that timers and distance alone take, 0 to 1. No run is faster.</summary>
    public double Distance { get; init; }

    /// <summary>The work of a row of a ledger.</summary>
    /// <param name="costShare">Its <see cref="ShareOf"/>.</param>
    /// <param name="milliseconds">The projected finality; above 0.</param>
    /// <param name="utilisation">That of the busiest resource, from 0.</param>
    public static FinalityWork Of(double costShare, double milliseconds, double utilisation) =>
        new(Math.Round(Math.Min(1, costShare + (DelaysMs / milliseconds)), 4), utilisation >= NearLimit);

    /// <summary>The work of a simulation; null where <see cref="ShareOf"/> is.</summary>
    public static FinalityWork? Of(LedgerMetric metric, RunResult projected, ExperimentDefinition experiment)
    {
        if (ShareOf(metric, projected, experiment) is not { } share || Milliseconds(metric, projected) is not { } milliseconds)
            return null;
        double distance = LatencyFloor.Of(WithoutCosts(experiment), projected.Throughput.CommittedTps).Finality(QuantileOf(metric));
        return Of(share, milliseconds, projected.Bottleneck.Utilisation) with { Distance = Math.Min(1, distance * 1e3 / milliseconds) };
    }

    /// <summary>The share that costs decide, above 0 and at most 1; null unless the metric is a percentile of finality that the run
    /// has.</summary>
    /// <param name="metric">The metric.</param>
    /// <param name="projected">A simulation.</param>
    /// <param name="experiment">What was simulated.</param>
    public static double? ShareOf(LedgerMetric metric, RunResult projected, ExperimentDefinition experiment)
    {
        double tps = projected.Throughput.CommittedTps;
        if (Milliseconds(metric, projected) / 1e3 is not (> 0 and double finality) || tps <= 0)
            return null;

        var waits = LatencyFloor.Of(WithoutCosts(experiment), tps);
        double service = LatencyFloor.Of(experiment, tps).WithoutBatching - waits.WithoutBatching;
        double queued = service / (1 - Math.Min(projected.Bottleneck.Utilisation, UtilisationMax));

        // The floor is that of one origin and one leader. Others may be a round trip further away at each of the two steps.
        double unexplained = finality - waits.Finality(QuantileOf(metric)) - (2 * waits.InFlight);
        return Math.Round(Math.Clamp(Math.Max(queued, unexplained) / finality, ShareMin, 1), 4);
    }

    /// <summary>The interval of the whole finality, from that of its work.</summary>
    public ErrorFactors Apply(ErrorFactors ofWork)
    {
        double low = Math.Max(Distance, 1 + (Share * (ofWork.Low - 1)));
        return new ErrorFactors(low, Math.Max(low, 1 + (Share * (ofWork.High - 1))));
    }

    private static double QuantileOf(LedgerMetric metric) => metric == LedgerMetric.P50 ? 0.5 : 0.95;

    private static double? Milliseconds(LedgerMetric metric, RunResult projected) =>
        metric == LedgerMetric.P50 ? projected.Finality.P50 : metric == LedgerMetric.P95 ? projected.Finality.P95 : null;

    private static ExperimentDefinition WithoutCosts(ExperimentDefinition experiment) => experiment with
    {
        Costs = CostTable.InputNames.Aggregate(experiment.Costs with { Node = NodeCosts.None }, (costs, key) => costs.Scaled(key, Nothing)),
        Deployment = experiment.Deployment with { Hosts = [.. experiment.Deployment.Hosts.Select(host => host with { Disk = null })] },
    };
}
