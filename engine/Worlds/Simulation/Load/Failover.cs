using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load;

/// <summary>A load balancer that notices after <see cref="GatewayChecks.FailoverDelay"/> that an admitting node is down. From then on, it
/// gives that node's submissions to the others in turn.</summary>
/// <param name="origins">The admitting nodes.</param>
/// <param name="slowdown">The factor of a scale model.</param>
internal sealed class Failover(SimulatedNode[] origins, double slowdown)
{
    private readonly Dictionary<NodeId, SimulatedNode> _byId = origins.ToDictionary(o => o.Id);
    private readonly Duration _delay = GatewayChecks.FailoverDelay * slowdown;
    private int _turn;

    /// <summary>Submits to a node, or to another if it is known to be down. A node that is down rejects the transactions.</summary>
    public void Submit(NodeId id, TransactionGroup group)
    {
        SimulatedNode node = _byId[id];
        for (int tried = 0; IsKnownDown(node) && tried < origins.Length; tried++)
        {
            _turn = (_turn + 1) % origins.Length;
            node = IsKnownDown(origins[_turn]) ? node : origins[_turn];
        }
        node.Submit(group);
    }

    private bool IsKnownDown(SimulatedNode node) => !node.IsUp && (node.TimeSinceCrash is not { } down || down >= _delay);
}
