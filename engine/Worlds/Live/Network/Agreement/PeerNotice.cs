using System.Buffers.Binary;

namespace Aurigraph.Live.Network.Agreement;

/// <summary>What a node tells its peers about itself, on control lanes of version 4 and later. The frame is its length (4 bytes),
/// <see cref="FrameType"/> (1), the three numbers (4 each), <see cref="Ledger"/> (8) if it is known or more follows, and then
/// <see cref="History"/>. Readers ignore what follows.</summary>
/// <param name="Promised">The sender never again speaks a version below this one.</param>
/// <param name="State">The sender knows that all nodes have promised this version.</param>
/// <param name="Validators">The number of validators in the sender's scenario.</param>
internal readonly record struct PeerNotice(int Promised, int State, int Validators)
{
    /// <summary>Stands where a message between nodes has the version of its layout.</summary>
    public const byte FrameType = 0x80;

    private const int Size = 12;
    private const int HistoryAt = Size + sizeof(long);
    private const int FrameMax = 1024;

    /// <summary>Tells the sender's ledger from all others; 0 unless the sender is a validator that knows its founders.</summary>
    public long Ledger { get; init; }

    /// <summary>The sender's history; null on lanes of version 4, and until the sender has opened its ledger.</summary>
    public HistoryNotice? History { get; init; }

    /// <summary>Returns the length of a frame, if a notice can have it.</summary>
    /// <exception cref="ConnectionException">It cannot.</exception>
    public static int Checked(int length) => length is >= ClientConnection.FrameHeader + Size and <= FrameMax
        ? length
        : throw new ConnectionException(
            RefusalKind.Frame, $"a notice announces {length} bytes; expected {ClientConnection.FrameHeader + Size} to {FrameMax}");

    /// <summary>Reads the payload of a frame.</summary>
    /// <exception cref="ConnectionException">No node sends these numbers.</exception>
    public static PeerNotice Read(ReadOnlySpan<byte> payload)
    {
        var notice = new PeerNotice(
            BinaryPrimitives.ReadInt32LittleEndian(payload), BinaryPrimitives.ReadInt32LittleEndian(payload[4..]),
            BinaryPrimitives.ReadInt32LittleEndian(payload[8..]))
        {
            Ledger = payload.Length < Size + sizeof(long) ? 0 : BinaryPrimitives.ReadInt64LittleEndian(payload[Size..]),
            History = payload.Length < HistoryAt + HistoryNotice.Size ? null : HistoryNotice.Read(payload[HistoryAt..]),
        };
        return notice.State <= notice.Promised && notice.Validators > 0
            ? notice
            : throw new ConnectionException(RefusalKind.Frame, $"it sent {notice}; expected a validator, and no state above the promise");
    }

    /// <summary>Returns the payload of the frame.</summary>
    public byte[] ToPayload()
    {
        byte[] payload = new byte[History is not null ? HistoryAt + HistoryNotice.Size : Ledger == 0 ? Size : HistoryAt];
        BinaryPrimitives.WriteInt32LittleEndian(payload, Promised);
        BinaryPrimitives.WriteInt32LittleEndian(payload.AsSpan(4), State);
        BinaryPrimitives.WriteInt32LittleEndian(payload.AsSpan(8), Validators);
        if (Ledger != 0)
            BinaryPrimitives.WriteInt64LittleEndian(payload.AsSpan(Size), Ledger);
        History?.Write(payload.AsSpan(HistoryAt));
        return payload;
    }
}
