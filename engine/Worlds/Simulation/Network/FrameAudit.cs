using System.Buffers;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Damages copies of some frames, as a faulty link or network card would. The receiver must refuse each copy as malformed, and
/// must not fail in any other way. Bodies are left whole, because their digests are checked later.</summary>
/// <param name="draws">Chooses the damage.</param>
/// <param name="note">Takes a violation.</param>
internal sealed class FrameAudit(SeededGenerator draws, Action<string?> note)
{
    private readonly Sampler _sampler = new();

    /// <summary>A node sends a message in a frame.</summary>
    public void OnSent(NodeId from, NodeId to, NetworkMessage message, ReadOnlyMemory<byte> frame)
    {
        if (!_sampler.Takes(message))
            return;
        List<WireBody> bodies = [];
        int headBytes = WireCodec.Encode(from, to, message, new ArrayBufferWriter<byte>(), bodies);
        long place = draws.NextInt64(bodies is [var (at, _), ..] ? at : headBytes);
        byte[] damaged = frame.ToArray();
        damaged[place] ^= (byte)(1 << (int)draws.NextInt64(8));
        if (!IsRefused(damaged))
            note($"{JournalAudit.Property}: a {message.GetType().Name} is accepted, although a bit of its byte {place} has flipped");
    }

    private static bool IsRefused(byte[] frame)
    {
        try
        {
            WireCodec.Decode(frame);
            return false;
        }
        catch (WireFormatException)
        {
            return true;
        }
    }
}
