using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>The network, as one node sees it. There is one connection per peer and traffic class. Messages of one connection arrive in
/// order; there is no order between connections. Delivery is at most once: a broken connection loses its messages.</summary>
public interface INetworkPort
{
    /// <summary>Sends a message, or refuses it if the buffer for that peer and traffic class is full. After a refusal, the node receives
    /// one <see cref="Drained"/> when at least half of the buffer is free.</summary>
    /// <param name="to">Another node. Throws if it is the sender itself.</param>
    /// <param name="message">The message.</param>
    /// <param name="trafficClass">Selects the connection.</param>
    SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass);

    /// <summary>Bytes of bulk messages that were accepted for a peer and have not been delivered there. They take this node's memory. 0 for
    /// a network that holds nothing.</summary>
    long UndeliveredTo(NodeId peer) => 0;
}
