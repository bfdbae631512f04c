using Aurigraph.Node.Batches;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load;

/// <summary>A load balancer that knows at once which admitting nodes are down. It gives their submissions to the others in turn.</summary>
/// <param name="origins">The admitting nodes.</param>
internal sealed class Failover(SimulatedNode[] origins)
{
    private readonly Dictionary<NodeId, SimulatedNode> _byId = origins.ToDictionary(o => o.Id);
    private int _turn;

    /// <summary>Submits to a node, or to another if it is down. If all are down, that node rejects the transactions.</summary>
    public void Submit(NodeId id, TransactionGroup group)
    {
        SimulatedNode node = _byId[id];
        for (int tried = 0; !node.IsUp && tried < origins.Length; tried++)
        {
            _turn = (_turn + 1) % origins.Length;
            node = origins[_turn].IsUp ? origins[_turn] : node;
        }
        node.Submit(group);
    }
}
