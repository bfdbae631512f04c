using System.Buffers;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Encodes each message of a node as a live node does, and sends what the receiver would decode. So nodes share no objects, and
/// whatever a frame does not carry is lost.</summary>
/// <param name="self">The node.</param>
/// <param name="network">Carries the decoded messages.</param>
/// <param name="audit">Sees each frame.</param>
internal sealed class EncodingPort(NodeId self, INetworkPort network, FrameAudit audit) : INetworkPort
{
    /// <inheritdoc/>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass) =>
        network.Send(to, WireCodec.Decode(Encode(to, message)).Message, trafficClass);

    /// <inheritdoc/>
    public long UndeliveredTo(NodeId peer) => network.UndeliveredTo(peer);

    private ReadOnlyMemory<byte> Encode(NodeId to, NetworkMessage message)
    {
        var frame = new ArrayBufferWriter<byte>((int)message.WireSize);
        WireCodec.EncodeWhole(self, to, message, frame);
        audit.OnSent(self, to, message, frame.WrittenMemory);
        return frame.WrittenMemory;
    }
}
