using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>Passes on the events of one incarnation of a node, until it dies. Its actors handle no message after that, but Akka.NET still
/// runs the code with which they start and stop.</summary>
/// <param name="node">The node.</param>
/// <param name="probe">Gets the events.</param>
internal sealed class IncarnationProbe(NodeId node, INodeProbe probe) : INodeProbe
{
    private bool _isDead;

    // Transactions that the node got, and has neither admitted nor rejected yet.
    private long _undecided;

    /// <inheritdoc/>
    public bool WantsMessages => probe.WantsMessages;

    /// <inheritdoc/>
    public bool WantsSentMessages => probe.WantsSentMessages;

    /// <summary>The node gets transactions.</summary>
    public void OnReceived(int transactions) => _undecided += transactions;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (_isDead)
            return;
        if (nodeEvent is Admitted admitted)
            _undecided -= admitted.Transactions;
        else if (nodeEvent is Rejected rejected)
            _undecided -= rejected.Transactions;
        probe.On(nodeEvent);
    }

    /// <summary>Records the death. Transactions that the node had taken without a decision are abandoned like the admitted ones, so that
    /// each submitted transaction has an outcome.</summary>
    public void Die()
    {
        if (_undecided > 0)
            On(new Admitted(node, _undecided));
        On(new NodeDied(node));
        _isDead = true;
    }
}
