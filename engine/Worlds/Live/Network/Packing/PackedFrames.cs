using System.Buffers;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;
using Snappier;

namespace Aurigraph.Live.Network.Packing;

/// <summary>Compresses the frames of messages into one frame: its length (4 bytes), <see cref="FrameType"/> (1), and a block of Snappy.
/// The frames inside have their own checksums.</summary>
internal static class PackedFrames
{
    /// <summary>Stands where a message between nodes has the version of its layout.</summary>
    public const byte FrameType = 0x81;

    /// <summary>Returns the payload of the frame; null if that would not be smaller than the messages.</summary>
    /// <param name="from">The sender.</param>
    /// <param name="to">The receiver.</param>
    /// <param name="messages">The messages.</param>
    /// <param name="bytes">The sum of their sizes.</param>
    public static byte[]? Pack(NodeId from, NodeId to, IEnumerable<NetworkMessage> messages, int bytes)
    {
        var frames = new ArrayBufferWriter<byte>(bytes);
        foreach (NetworkMessage message in messages)
            WireCodec.EncodeWhole(from, to, message, frames);
        byte[] payload = Snappy.CompressToArray(frames.WrittenSpan);
        return ClientConnection.FrameHeader + payload.Length < bytes ? payload : null;
    }

    /// <summary>Returns the frames in a payload, one after the other.</summary>
    /// <param name="payload">The payload.</param>
    /// <param name="bytesMax">The most bytes that they may have together.</param>
    /// <exception cref="ConnectionException">The payload is damaged, or holds too much.</exception>
    public static byte[] Unpack(ReadOnlySpan<byte> payload, int bytesMax)
    {
        try
        {
            int length = Snappy.GetUncompressedLength(payload);
            if (length <= 0 || length > bytesMax)
                throw new ConnectionException(RefusalKind.Oversize,
                    $"a compressed frame holds {length} bytes; expected 1 to {bytesMax}: run the same scenario on both nodes");
            byte[] frames = new byte[length];
            Snappy.Decompress(payload, frames);
            return frames;
        }
        catch (Exception damage) when (damage is InvalidDataException or InvalidOperationException or ArgumentException)
        {
            throw new ConnectionException(RefusalKind.Frame, $"a compressed frame cannot be read: {damage.Message}", damage);
        }
    }
}
