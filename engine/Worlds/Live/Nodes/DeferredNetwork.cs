using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>A network port whose network is set later. The network needs the node's receiver, and the node needs its port first.</summary>
internal sealed class DeferredNetwork : INetworkPort, IPeerLanes
{
    private INetworkPort? _port;
    private IPeerLanes? _lanes;
    private volatile bool _isClosed;

    /// <summary>Sets the network. Call it once, before the node starts.</summary>
    public void Bind(INetworkPort port, IPeerLanes lanes) => (_port, _lanes) = (port, lanes);

    /// <summary>Loses everything that the node sends from now on.</summary>
    public void Close() => _isClosed = true;

    /// <inheritdoc/>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass) =>
        _isClosed ? SendResult.Accepted : _port!.Send(to, message, trafficClass);

    /// <inheritdoc/>
    public long UndeliveredTo(NodeId peer) => _port!.UndeliveredTo(peer);

    /// <inheritdoc/>
    public int VersionOf(NodeId peer, TrafficClass trafficClass) => _lanes!.VersionOf(peer, trafficClass);

    /// <inheritdoc/>
    public void Connect(NodeId peer) => _lanes!.Connect(peer);

    /// <inheritdoc/>
    public SendResult Tell(NodeId peer, PeerNotice notice) => _lanes!.Tell(peer, notice);
}
