using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>Decides which gateways a cut of the network makes useless: those that it parts from all admitting nodes, or from a quorum of
/// the validators. A connection needs both directions, so a cut in one direction is enough. Pure.</summary>
public static class GatewayCuts
{
    /// <summary>The hosts of the gateways that an isolation makes useless. They all lie inside its target.</summary>
    public static IReadOnlyList<string> Of(IsolateFault fault, ExperimentDefinition experiment)
    {
        Deployment deployment = experiment.Deployment;
        IReadOnlyList<string> inside = fault.GatewayHostsIn(deployment);
        return inside.Count > 0 && IsUseless(experiment, [.. deployment.AllNodes.Except(deployment.NodesOf(fault.Target))]) ? inside : [];
    }

    /// <summary>The hosts of the gateways that a partition makes useless. One that names only nodes and containers hits none.</summary>
    /// <param name="fault">The partition.</param>
    /// <param name="nodes">The nodes in each of its groups, including those that "rest" stands for.</param>
    /// <param name="experiment">The scenario.</param>
    public static IReadOnlyList<string> Of(
        PartitionFault fault, IReadOnlyList<IReadOnlyList<NodeId>> nodes, ExperimentDefinition experiment)
    {
        Deployment deployment = experiment.Deployment;
        return fault.GatewayTargets().Any(deployment.IsPlace)
            ? [.. deployment.GatewayHosts.Where(host => IsUseless(experiment, Beyond(GroupsOf(host))))] : [];

        int[] GroupsOf(string host)
        {
            int[] named = GroupsWith(target => deployment.GatewayHostsAt(target).Contains(host));
            return named.Length > 0 ? named : GroupsWith(target => target == "rest");
        }

        int[] GroupsWith(Func<string, bool> isMeant) => [.. Enumerable.Range(0, nodes.Count).Where(g => fault.Groups[g].Any(isMeant))];

        // A gateway in no group is a bridge, as a node would be.
        HashSet<NodeId> Beyond(int[] own) => own.Length == 0 ? []
            : [.. nodes.Where((_, g) => !fault.OneWay || g == 0 || own.Contains(0)).SelectMany(group => group)
                .Except(own.SelectMany(g => nodes[g]))];
    }

    private static bool IsUseless(ExperimentDefinition experiment, HashSet<NodeId> beyondReach) =>
        experiment.Deployment.Nodes(experiment.Workload.SubmitTo).All(beyondReach.Contains)
        || experiment.FirstVoters.Count(beyondReach.Contains) >= experiment.Consensus.Quorum.Size(experiment.FirstVoters.Count());
}
