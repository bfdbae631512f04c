using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>Loses the messages that a node sends over a path that is cut. The node does not notice.</summary>
internal sealed class CutPort(INetworkPort port, PathRules rules) : INetworkPort
{
    /// <inheritdoc/>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass) =>
        rules.IsCutTo(to) ? SendResult.Accepted : port.Send(to, message, trafficClass);

    /// <inheritdoc/>
    public long UndeliveredTo(NodeId peer) => port.UndeliveredTo(peer);
}
