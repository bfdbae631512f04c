using System.Buffers.Binary;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Agreement;

/// <summary>What a node tells a peer about its history, as the end of a <see cref="PeerNotice"/> on lanes of version 5 and later. The
/// numbers take 8 bytes each, and the two flags one.</summary>
/// <param name="Head">The last point that the sender has reached.</param>
/// <param name="Echo">The sender's point at the index of the receiver's last <paramref name="Head"/>. It has no hashes if the sender no
/// longer knows them, and index 0 if the sender has not got there.</param>
internal readonly record struct HistoryNotice(LedgerPoint Head, LedgerPoint Echo)
{
    /// <summary>Size in bytes.</summary>
    public const int Size = (2 * PointSize) + (2 * sizeof(long)) + 1;

    private const int PointSize = 3 * sizeof(long);
    private const int AsksFlag = 1;
    private const int ApartFlag = 2;

    /// <summary>The number of the sender's ledger, whatever its role; 0 if it knows none.</summary>
    public long Ledger { get; init; }

    /// <summary>The commit index of a sender that leads and has committed an entry of its term; otherwise 0. No node of its history has
    /// applied more, unless there is a newer leader.</summary>
    public LogIndex LeaderCommit { get; init; }

    /// <summary>Whether the sender waits for a comparison with the receiver.</summary>
    public bool Asks { get; init; }

    /// <summary>Whether the sender has reason to doubt its own history. Nobody should listen to it then.</summary>
    public bool IsApart { get; init; }

    /// <summary>Reads a notice.</summary>
    /// <param name="bytes">At least <see cref="Size"/> bytes.</param>
    /// <exception cref="ConnectionException">It has a negative index.</exception>
    public static HistoryNotice Read(ReadOnlySpan<byte> bytes) => new(ReadPoint(bytes), ReadPoint(bytes[PointSize..]))
    {
        Ledger = BinaryPrimitives.ReadInt64LittleEndian(bytes[(2 * PointSize)..]),
        LeaderCommit = ReadIndex(bytes[((2 * PointSize) + sizeof(long))..]),
        Asks = (bytes[Size - 1] & AsksFlag) != 0,
        IsApart = (bytes[Size - 1] & ApartFlag) != 0,
    };

    /// <summary>Writes the notice.</summary>
    /// <param name="bytes">At least <see cref="Size"/> bytes.</param>
    public void Write(Span<byte> bytes)
    {
        Write(Head, bytes);
        Write(Echo, bytes[PointSize..]);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[(2 * PointSize)..], Ledger);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[((2 * PointSize) + sizeof(long))..], LeaderCommit.Value);
        bytes[Size - 1] = (byte)((Asks ? AsksFlag : 0) | (IsApart ? ApartFlag : 0));
    }

    private static LogIndex ReadIndex(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadInt64LittleEndian(bytes) is >= 0 and long index
        ? new LogIndex(index)
        : throw new ConnectionException(RefusalKind.Frame, "it sent a notice with a negative log index");

    private static LedgerPoint ReadPoint(ReadOnlySpan<byte> bytes) =>
        new(ReadIndex(bytes), BinaryPrimitives.ReadUInt64LittleEndian(bytes[8..]), BinaryPrimitives.ReadUInt64LittleEndian(bytes[16..]));

    private static void Write(LedgerPoint point, Span<byte> bytes)
    {
        BinaryPrimitives.WriteInt64LittleEndian(bytes, point.Index.Value);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[8..], point.Chain);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[16..], point.Balances);
    }
}
