using Aurigraph.Node.Agreement;
using Aurigraph.Node.Wire;

namespace Aurigraph.Live.Network.Agreement;

/// <summary>The frame of a <see cref="PeerNotice"/>: its length (4 bytes), <see cref="FrameType"/> (1), and what the
/// <see cref="NoticeCodec"/> writes.</summary>
internal static class NoticeFrames
{
    /// <summary>Stands where a message between nodes has the version of its layout.</summary>
    public const byte FrameType = 0x80;

    private const int FrameMin = ClientConnection.FrameHeader + NoticeCodec.Size;
    private const int FrameMax = 1024;

    /// <summary>Returns the length of a frame, if a notice can have it.</summary>
    /// <exception cref="ConnectionException">It cannot.</exception>
    public static int Checked(int length) => length is >= FrameMin and <= FrameMax
        ? length
        : throw new ConnectionException(RefusalKind.Frame, $"a notice announces {length} bytes; expected {FrameMin} to {FrameMax}");

    /// <summary>Reads the payload of a frame.</summary>
    /// <exception cref="ConnectionException">No node sends these numbers.</exception>
    public static PeerNotice Read(ReadOnlySpan<byte> payload)
    {
        try
        {
            return NoticeCodec.Read(payload);
        }
        catch (FormatException wrong)
        {
            throw new ConnectionException(RefusalKind.Frame, wrong.Message);
        }
    }
}
