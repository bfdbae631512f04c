using Aurigraph.Node.Agreement;
using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>What a node knows of its connections, which are called lanes. Thread-safe.</summary>
public interface IPeerLanes
{
    /// <summary>The protocol version of the lane to a peer; 0 while it is down.</summary>
    int VersionOf(NodeId peer, TrafficClass trafficClass);

    /// <summary>Connects to a peer before there is something to send to it.</summary>
    void Connect(NodeId peer);

    /// <summary>Sends a notice on a control lane. It is lost only if the lane goes down.</summary>
    SendResult Tell(NodeId peer, PeerNotice notice);
}
