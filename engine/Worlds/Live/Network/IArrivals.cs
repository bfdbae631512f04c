using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Receives messages from the network for a node. Called on threads of the network: one call at a time and in order for each lane,
/// in parallel for different lanes. Must not block. A receiver that falls behind confirms messages late, and the sender then
/// stops.</summary>
public interface IArrivals
{
    /// <summary>A message arrived. Pass it to the node on the node's own thread, then call <see cref="Arrival.Delivered"/> once.</summary>
    void Arrived(in Arrival arrival);

    /// <summary>A send buffer that refused a message has room again.</summary>
    void Drained(NodeId peer, TrafficClass trafficClass);
}
