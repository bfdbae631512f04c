using System.Buffers;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Encodes each message of a node as a live node does, and sends what the receiver would decode. So nodes share no objects, and
/// whatever a frame does not carry is lost.</summary>
/// <param name="self">The node.</param>
/// <param name="network">Carries the decoded messages.</param>
internal sealed class EncodingPort(NodeId self, INetworkPort network) : INetworkPort
{
    private readonly ArrayBufferWriter<byte> _head = new();
    private readonly List<WireBody> _bodies = [];

    /// <inheritdoc/>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass) =>
        network.Send(to, WireCodec.Decode(Encode(to, message)).Message, trafficClass);

    /// <inheritdoc/>
    public long UndeliveredTo(NodeId peer) => network.UndeliveredTo(peer);

    private byte[] Encode(NodeId to, NetworkMessage message)
    {
        _head.ResetWrittenCount();
        _bodies.Clear();
        WireCodec.Encode(self, to, message, _head, _bodies);
        byte[] frame = new byte[message.WireSize];
        Span<byte> rest = frame;
        int copied = 0;
        foreach ((int at, ReadOnlyMemory<byte> body) in _bodies)
        {
            _head.WrittenSpan[copied..at].CopyTo(rest);
            body.Span.CopyTo(rest[(at - copied)..]);
            rest = rest[(at - copied + body.Length)..];
            copied = at;
        }
        _head.WrittenSpan[copied..].CopyTo(rest);
        return frame;
    }
}
