using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>A network port whose network is set later. The network needs the node's receiver, and the node needs its port first.</summary>
internal sealed class DeferredNetwork : INetworkPort
{
    private INetworkPort? _port;
    private volatile bool _isClosed;

    /// <summary>Sets the network. Call it once, before the node starts.</summary>
    public void Bind(INetworkPort port) => _port = port;

    /// <summary>Loses everything that the node sends from now on.</summary>
    public void Close() => _isClosed = true;

    /// <inheritdoc/>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass) =>
        _isClosed ? SendResult.Accepted : _port!.Send(to, message, trafficClass);

    /// <inheritdoc/>
    public long UndeliveredTo(NodeId peer) => _port!.UndeliveredTo(peer);
}
