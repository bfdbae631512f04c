using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>Receives what the network delivers to a node. Calls arrive on the node's own thread, after the CPU cost of receiving is
/// paid.</summary>
public interface INetworkReceiver
{
    /// <summary>A complete message has arrived.</summary>
    void Receive(NodeId from, NetworkMessage message, TrafficClass trafficClass);

    /// <summary>A buffer that refused a message has room again.</summary>
    void Drained(NodeId peer, TrafficClass trafficClass);
}
