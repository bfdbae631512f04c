using System.Buffers;
using Aurigraph.Node;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Gives a simulated node its input in memory from its pool, as sockets do. The pool lends even the smallest bodies and poisons
/// returned ones, so a node that returns a body too early fails in a short run.</summary>
internal static class LentBytes
{
    private const long IdleBytesMax = 1 << 20;

    /// <summary>Creates a pool for one node.</summary>
    public static BodyPool NewPool() => new(smallestBytes: 1, IdleBytesMax) { Poisons = true };

    /// <summary>A submission as the node gets it. The client keeps its own bytes.</summary>
    public static TransactionGroup Of(TransactionGroup group, NodeEntry receiver) =>
        receiver.Bodies is { } pool ? group.CopiedTo(pool.Lend(group.Content.Length)) : group;

    /// <summary>A message as the node gets it. Each delivery has its own loan, because the network may repeat a message.</summary>
    public static NetworkMessage Of(NetworkMessage message, NodeId from, NodeId to, NodeEntry receiver)
    {
        if (receiver.Bodies is not { } pool || !message.Bodies.Any())
            return message;
        var encoded = new ArrayBufferWriter<byte>((int)message.WireSize);
        WireCodec.EncodeWhole(from, to, message, encoded);
        Memory<byte> frame = pool.Lend(encoded.WrittenCount);
        encoded.WrittenMemory.CopyTo(frame);
        NetworkMessage received = WireCodec.Decode(frame).Message;
        received.ReturnHeadOf(frame);
        return received;
    }
}
