using System.Buffers.Binary;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Reads and writes a <see cref="PeerNotice"/>: the three numbers (4 bytes each), the ledger (8) if it is known or more follows,
/// and then the history. There, the numbers take 8 bytes each, and the two flags one. Readers ignore what follows.</summary>
public static class NoticeCodec
{
    /// <summary>The size of the smallest notice in bytes.</summary>
    public const int Size = 12;

    private const int HistoryAt = Size + sizeof(long);
    private const int PointSize = 3 * sizeof(long);
    private const int HistorySize = (2 * PointSize) + (2 * sizeof(long)) + 1;
    private const int AsksFlag = 1;
    private const int ApartFlag = 2;

    /// <summary>Reads a notice of at least <see cref="Size"/> bytes.</summary>
    /// <exception cref="FormatException">No node sends these numbers.</exception>
    public static PeerNotice Read(ReadOnlySpan<byte> payload)
    {
        var notice = new PeerNotice(
            BinaryPrimitives.ReadInt32LittleEndian(payload), BinaryPrimitives.ReadInt32LittleEndian(payload[4..]),
            BinaryPrimitives.ReadInt32LittleEndian(payload[8..]))
        {
            Ledger = payload.Length < HistoryAt ? 0 : BinaryPrimitives.ReadInt64LittleEndian(payload[Size..]),
            History = payload.Length < HistoryAt + HistorySize ? null : ReadHistory(payload[HistoryAt..]),
        };
        return notice.State <= notice.Promised && notice.Validators > 0
            ? notice
            : throw new FormatException($"it sent {notice}; expected a validator, and no state above the promise");
    }

    /// <summary>Returns the bytes of a notice.</summary>
    public static byte[] Write(PeerNotice notice)
    {
        byte[] payload = new byte[notice.History is not null ? HistoryAt + HistorySize : notice.Ledger == 0 ? Size : HistoryAt];
        BinaryPrimitives.WriteInt32LittleEndian(payload, notice.Promised);
        BinaryPrimitives.WriteInt32LittleEndian(payload.AsSpan(4), notice.State);
        BinaryPrimitives.WriteInt32LittleEndian(payload.AsSpan(8), notice.Validators);
        if (notice.Ledger != 0)
            BinaryPrimitives.WriteInt64LittleEndian(payload.AsSpan(Size), notice.Ledger);
        if (notice.History is { } history)
            Write(history, payload.AsSpan(HistoryAt));
        return payload;
    }

    private static HistoryNotice ReadHistory(ReadOnlySpan<byte> bytes) => new(ReadPoint(bytes), ReadPoint(bytes[PointSize..]))
    {
        Ledger = BinaryPrimitives.ReadInt64LittleEndian(bytes[(2 * PointSize)..]),
        LeaderCommit = ReadIndex(bytes[((2 * PointSize) + sizeof(long))..]),
        Asks = (bytes[HistorySize - 1] & AsksFlag) != 0,
        IsApart = (bytes[HistorySize - 1] & ApartFlag) != 0,
    };

    private static LogIndex ReadIndex(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadInt64LittleEndian(bytes) is >= 0 and long index
        ? new LogIndex(index)
        : throw new FormatException("it sent a notice with a negative log index");

    private static LedgerPoint ReadPoint(ReadOnlySpan<byte> bytes) =>
        new(ReadIndex(bytes), BinaryPrimitives.ReadUInt64LittleEndian(bytes[8..]), BinaryPrimitives.ReadUInt64LittleEndian(bytes[16..]));

    private static void Write(HistoryNotice history, Span<byte> bytes)
    {
        Write(history.Head, bytes);
        Write(history.Echo, bytes[PointSize..]);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[(2 * PointSize)..], history.Ledger);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[((2 * PointSize) + sizeof(long))..], history.LeaderCommit.Value);
        bytes[HistorySize - 1] = (byte)((history.Asks ? AsksFlag : 0) | (history.IsApart ? ApartFlag : 0));
    }

    private static void Write(LedgerPoint point, Span<byte> bytes)
    {
        BinaryPrimitives.WriteInt64LittleEndian(bytes, point.Index.Value);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[8..], point.Chain);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[16..], point.Balances);
    }
}
