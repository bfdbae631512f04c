using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>Passes messages from the network to a node. The number of messages that wait for an actor is limited by what peers may have in
/// flight: windows of bodies and of the committed stream, and unanswered appends.</summary>
internal sealed class NodeArrivals(INetworkReceiver node) : IArrivals
{
    /// <inheritdoc/>
    public void Arrived(in Arrival arrival)
    {
        node.Receive(arrival.From, arrival.Message, arrival.Class);
        arrival.Delivered();
    }

    /// <inheritdoc/>
    public void Drained(NodeId peer, TrafficClass trafficClass) => node.Drained(peer, trafficClass);
}
