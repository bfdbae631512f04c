using System.Buffers.Binary;
using Aurigraph.Node.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.States.Keyed;

/// <summary>Reads the records of a database as the bytes of a snapshot. They come in the order of their keys, each with the lengths of
/// its key and value before them. Not thread-safe.</summary>
/// <param name="image">A database that does not change.</param>
internal sealed class RecordCursor(IKeyValueReader image)
{
    /// <summary>A sender goes back only to a part that is not confirmed, and its window spans fewer reads than this.</summary>
    private const int BookmarksMax = 64;

    private readonly byte _generation = RecordKey.GenerationIn(image);

    // Records at which parts have ended, with their offsets. Without them, each part would need a scan from the first record.
    [KeptAtRest(BookmarksMax)]
    private readonly List<(long Offset, byte[] Key)> _bookmarks = [];

    /// <summary>Reads all records of a database, and sums them up.</summary>
    public static RecordTotals TotalsIn(IKeyValueReader database)
    {
        byte generation = RecordKey.GenerationIn(database);
        RecordTotals totals = default;
        database.Visit(RecordKey.FirstOf(generation), RecordKey.EndOf(generation), (key, value) =>
        {
            totals = totals.Plus(RecordTotals.Of(key[RecordKey.PrefixBytes..], value));
            return true;
        });
        return totals;
    }

    /// <summary>Fills a part with the bytes from an offset on. Returns false if the records end before the part does.</summary>
    public bool TryCopy(long offset, Memory<byte> part)
    {
        (long at, byte[] first) = _bookmarks.Where(mark => mark.Offset <= offset)
            .Append((Offset: 0, Key: RecordKey.FirstOf(_generation))).MaxBy(mark => mark.Offset);
        long end = offset + part.Length;
        image.Visit(first, RecordKey.EndOf(_generation), (row, value) =>
        {
            long start = at;
            ReadOnlySpan<byte> key = row[RecordKey.PrefixBytes..];
            Span<byte> head = stackalloc byte[RecordTotals.HeadBytes];
            BinaryPrimitives.WriteUInt16LittleEndian(head, (ushort)key.Length);
            BinaryPrimitives.WriteInt32LittleEndian(head[sizeof(ushort)..], value.Length);
            Pass(head);
            Pass(key);
            Pass(value);
            if (at >= end)
                Remember(start, row.ToArray());
            return at < end;
        });
        return at >= end;

        // Moves over the next bytes, and copies those that lie within the part.
        void Pass(ReadOnlySpan<byte> bytes)
        {
            (long from, long until) = (Math.Max(at, offset), Math.Min(at + bytes.Length, end));
            if (from < until)
                bytes[(int)(from - at)..(int)(until - at)].CopyTo(part.Span[(int)(from - offset)..]);
            at += bytes.Length;
        }
    }

    private void Remember(long offset, byte[] key)
    {
        if (_bookmarks.Count == BookmarksMax)
            _bookmarks.RemoveAt(0);
        _bookmarks.Add((offset, key));
    }
}
