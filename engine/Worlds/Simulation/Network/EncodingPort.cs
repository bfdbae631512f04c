using System.Buffers;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Simulation.Peers;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Encodes each message of a node as a live node does, and sends what the receiver would decode. So nodes share no objects, and
/// whatever a frame does not carry is lost.</summary>
/// <param name="self">The node.</param>
/// <param name="network">Carries the decoded messages.</param>
/// <param name="damage">Decodes each frame, and may damage it first.</param>
/// <param name="audit">Sees each message that the network has taken.</param>
internal sealed class EncodingPort(NodeId self, INetworkPort network, FrameDamage damage, TrafficAudit audit) : INetworkPort
{
    /// <inheritdoc/>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass)
    {
        SendResult result = network.Send(to, damage.Deliver(self, to, message, Encode(to, message)), trafficClass);
        if (result == SendResult.Accepted)
            audit.OnSent(self, to, message);
        return result;
    }

    /// <inheritdoc/>
    public long UndeliveredTo(NodeId peer) => network.UndeliveredTo(peer);

    private ReadOnlyMemory<byte> Encode(NodeId to, NetworkMessage message)
    {
        var frame = new ArrayBufferWriter<byte>((int)message.WireSize);
        WireCodec.EncodeWhole(self, to, message, frame);
        return frame.WrittenMemory;
    }
}
