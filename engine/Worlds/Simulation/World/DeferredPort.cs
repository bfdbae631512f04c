using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>A network port that forwards to the real one once the node is connected. The network needs the node's receiver before it can
/// create the port, and the node needs a port from the start.</summary>
internal sealed class DeferredPort : INetworkPort
{
    private INetworkPort? _port;

    /// <summary>Sets the real port. Call this once.</summary>
    public void Bind(INetworkPort port) => _port = port;

    /// <inheritdoc/>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass) =>
        (_port ?? throw new InvalidOperationException($"A message to {to} was sent before the node was connected."))
            .Send(to, message, trafficClass);

    /// <inheritdoc/>
    public long UndeliveredTo(NodeId peer) => _port?.UndeliveredTo(peer) ?? 0;
}
