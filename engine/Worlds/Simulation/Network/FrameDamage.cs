using System.Buffers;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Flips bits of frames, as a faulty link or network card would. The receiver must refuse a damaged head as malformed, and must
/// not fail in any other way. A real connection would then break, which is a fault of its own, so heads are damaged only in copies.
/// Damaged bodies are delivered, because only their digests can show the damage.</summary>
/// <param name="bodyShare">Returns the share of frames with bodies that are to be damaged now, from 0 to 1.</param>
/// <param name="draws">Chooses the damage.</param>
/// <param name="note">Takes a violation.</param>
internal sealed class FrameDamage(Func<double> bodyShare, SeededGenerator draws, Action<string?> note)
{
    private readonly Sampler _sampler = new();

    /// <summary>Returns the message that arrives if a node sends a frame.</summary>
    public NetworkMessage Deliver(NodeId from, NodeId to, NetworkMessage message, ReadOnlyMemory<byte> frame)
    {
        if (_sampler.Takes(message) && WithFlippedBit(frame, 0, FirstBodyOf(from, to, message)?.At ?? frame.Length) is not null)
            note($"{JournalAudit.Property}: a {message.GetType().Name} is accepted, although a bit of its head has flipped");
        bool isHit = bodyShare() is > 0 and double share && draws.NextDouble() < share;
        NetworkMessage? damaged = isHit && FirstBodyOf(from, to, message) is { Content.Length: > 0 } body
            ? WithFlippedBit(frame, body.At, body.Content.Length) : null;
        return damaged ?? WireCodec.Decode(frame).Message;
    }

    private static WireBody? FirstBodyOf(NodeId from, NodeId to, NetworkMessage message)
    {
        List<WireBody> bodies = [];
        WireCodec.Encode(from, to, message, new ArrayBufferWriter<byte>(), bodies);
        return bodies is [var first, ..] ? first : null;
    }

    /// <summary>Decodes a copy with one wrong bit in a range; null if that is refused.</summary>
    private NetworkMessage? WithFlippedBit(ReadOnlyMemory<byte> frame, int start, int length)
    {
        byte[] copy = frame.ToArray();
        copy[start + draws.NextInt64(length)] ^= (byte)(1 << (int)draws.NextInt64(8));
        try
        {
            return WireCodec.Decode(copy).Message;
        }
        catch (WireFormatException)
        {
            return null;
        }
    }
}
