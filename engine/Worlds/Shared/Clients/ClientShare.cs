using Aurigraph.Experiment;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Worlds.Clients;

/// <summary>The part of a load that is addressed to one node.</summary>
/// <param name="Node">The node. Clients that submit to the leader form one share, which names the first admitting node.</param>
/// <param name="Arrivals">When its transactions are due, or the slots of a closed load.</param>
/// <param name="Clients">The number of its clients in a closed load; otherwise 0.</param>
public sealed record ClientShare(NodeId Node, ArrivalClock Arrivals, int Clients)
{
    /// <summary>Divides a load. The same seed gives the same arrivals in both worlds.</summary>
    /// <param name="workload">The load.</param>
    /// <param name="origins">The admitting nodes, in the order of their names; at least one.</param>
    /// <param name="seeds">The source of random arrivals.</param>
    public static ClientShare[] Of(Workload workload, IReadOnlyList<NodeId> origins, SeededGenerator seeds)
    {
        LoadStage[] curve = [.. LoadCurve.Of(workload)];
        IReadOnlyList<NodeId> nodes = workload.ToLeader ? [origins[0]] : origins;
        double[] shares = NodeShares.Of(nodes.Count, workload.Imbalance);
        int[] clients = NodeShares.Clients(workload.Closed?.Clients ?? 0, shares);
        ArrivalProcess process = workload.Closed is null ? workload.Arrival : ArrivalProcess.Constant;
        return [.. nodes.Select((node, i) => new ClientShare(
            node, new ArrivalClock(curve, shares[i], process, (i + 1.0) / nodes.Count, seeds.Derive("arrivals", node.Key)), clients[i]))];
    }
}
