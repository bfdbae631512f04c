using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Machines;

/// <summary>Gives a simulation the speed that a machine had in each second of a live run. On busy cores, a few slow seconds cause a queue
/// that the mean speed does not explain.</summary>
public static class SpeedReplay
{
    /// <summary>Returns the experiment on that machine; null if its cost table or the run has no speed.</summary>
    /// <param name="experiment">What ran live, without a slowdown.</param>
    /// <param name="measured">The speed during the run.</param>
    public static ExperimentDefinition? On(ExperimentDefinition experiment, MachineSpeed? measured)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        ExperimentDefinition? atMean = SpeedChange.Between(experiment.Costs.MachineSpeed, measured?.Relative)?.On(experiment);
        // A contract takes the same time at any speed, but a fault would slow it with all other work.
        if (atMean is null || measured is not { Rows.Count: > 0 } || experiment.Workload.Mix is not null)
            return atMean;
        // Faults can only slow a node down. So the nodes get the costs of the fastest second, and a fault for each other second.
        double fastest = measured.Rows.Max(row => row.Relative);
        IEnumerable<Fault> slowSeconds =
            from row in measured.Rows
            where row.Relative < fastest
            from container in experiment.Deployment.Containers
            select new SlowFault(Duration.FromSeconds(row.Second), container.Id, Cpu: row.Relative / fastest, Disk: 1,
                Duration.FromSeconds(row.Seconds), Every: null, Until: null);
        return atMean with
        {
            Costs = WithFasterNodes(atMean.Costs, fastest / measured.Relative),
            Faults = [.. experiment.Faults, .. slowSeconds],
        };
    }

    /// <summary>The faults reach neither the load driver nor the host, which therefore keep the mean speed.</summary>
    private static CostTable WithFasterNodes(CostTable costs, double factor)
    {
        CostTable faster = costs.OnCoresOfSpeed(factor, factor);
        IEnumerable<NodeCost> kept = NodeCostKey.Where(key => key.Payer is CostPayer.LoadDriver or CostPayer.HostSystem);
        return faster with { Node = kept.Aggregate(faster.Node, (node, cost) => node.With(cost, costs.Node.Of(cost))) };
    }
}
