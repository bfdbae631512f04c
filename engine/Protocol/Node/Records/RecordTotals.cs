using System.Buffers.Binary;
using System.Text;
using Aurigraph.Applications.Records;
using Aurigraph.Units;

namespace Aurigraph.Node.Records;

/// <summary>Sums over records. They do not depend on the order of changes, so a ledger keeps them up to date without reading all records.
/// The default stands for none.</summary>
/// <param name="Count">The number of records.</param>
/// <param name="Bytes">The bytes of their keys and values.</param>
/// <param name="Hash">The sum, modulo 2^64, of a hash of each record. Nodes add it to the hash of their balances.</param>
public readonly record struct RecordTotals(long Count, long Bytes, ulong Hash)
{
    /// <summary>In a snapshot, each record begins with its key length (two bytes) and its value length (four bytes).</summary>
    public const int HeadBytes = sizeof(ushort) + sizeof(int);

    /// <summary>The bytes that the records take in a snapshot.</summary>
    public long SnapshotBytes => (Count * HeadBytes) + Bytes;

    /// <summary>The totals of one record, whose key is given as UTF-8.</summary>
    public static RecordTotals Of(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value) =>
        new(1, key.Length + value.Length, StableHash.Mix(Mixed(Mixed(StableHash.Empty, key), value), 0L));

    /// <summary>The totals of one record with a valid key; none if the value is null.</summary>
    public static RecordTotals Of(string key, byte[]? value)
    {
        if (value is null)
            return default;
        Span<byte> text = stackalloc byte[RecordKeys.BytesMax];
        return Of(text[..Encoding.UTF8.GetBytes(key, text)], value);
    }

    /// <summary>The totals with further records.</summary>
    public RecordTotals Plus(RecordTotals more) => new(Count + more.Count, Bytes + more.Bytes, Hash + more.Hash);

    /// <summary>The totals without some of the records.</summary>
    public RecordTotals Minus(RecordTotals fewer) => new(Count - fewer.Count, Bytes - fewer.Bytes, Hash - fewer.Hash);

    /// <inheritdoc/>
    public override string ToString() => $"{Counted.Of(Count, "record")} of {Bytes} bytes with hash {Hash:x16}";

    private static ulong Mixed(ulong hash, ReadOnlySpan<byte> bytes)
    {
        hash = StableHash.Mix(hash, bytes.Length);
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
            hash = StableHash.Mix(hash, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        foreach (byte last in bytes)
            hash = StableHash.Mix(hash, (ulong)last);
        return hash;
    }
}
