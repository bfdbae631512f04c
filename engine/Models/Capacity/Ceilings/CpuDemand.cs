using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>The cores that a whole network keeps busy at a steady rate, by the model behind the ceilings. That model assumes busy cores, on
/// which threads seldom sleep, so a network with cores to spare uses more.</summary>
/// <param name="Nodes">Cores of all nodes.</param>
/// <param name="Driver">Cores of the load driver.</param>
public readonly record struct CpuDemand(double Nodes, double Driver)
{
    /// <summary>Computes the demand with the costs of an experiment, and its first validator as the leader.</summary>
    /// <param name="experiment">The experiment. Its offered load does not affect the result.</param>
    /// <param name="tps">Transactions per second of the whole network; above 0.</param>
    public static CpuDemand Of(ExperimentDefinition experiment, double tps)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        var layout = new Layout(experiment, Layout.LeaderKinds(experiment)[0]);
        Demand demand = new DemandModel(layout).At(tps);
        double nodes = Enumerable.Range(0, layout.Containers.Count).Sum(container => demand.Cores(container, withFollowing: true));
        return new CpuDemand(nodes, demand.DriverCores);
    }
}
