using System.Buffers.Binary;
using System.Globalization;
using Aurigraph.Simulation.Files;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Finds the records in an undamaged segment of a log or an archive. It shares no code with the stores, so that a wrong reader
/// does not also hide a record from damage.</summary>
/// <param name="Name">The name of the file.</param>
/// <param name="Content">The file.</param>
internal sealed record SegmentFile(string Name, MemoryFile Content)
{
    /// <summary>The bytes before the first record.</summary>
    public const int HeaderBytes = 64;

    private const string Extension = ".segment";
    private const int RecordHeaderBytes = 32;
    private const int RowBytes = 8;
    private const int Alignment = 8;

    /// <summary>Its number.</summary>
    public long Number => long.Parse(Name.AsSpan(0, Name.Length - Extension.Length), CultureInfo.InvariantCulture);

    /// <summary>False while the segment is being created: the file is then empty, or has the header from before its reuse.</summary>
    public bool HasHeader => NumberAt(16) == Number;

    /// <summary>Where its records end, in bytes.</summary>
    public long End => Records() is [.., var last] ? last.Offset + Padded(last.Length) : HeaderBytes;

    /// <summary>Whether a file with this name is a segment.</summary>
    public static bool IsSegment(string name) => name.EndsWith(Extension, StringComparison.Ordinal);

    /// <summary>The segments in a folder, oldest first.</summary>
    public static SegmentFile[] AllIn(MemoryFolder folder) =>
        [.. folder.Entries.Where(entry => IsSegment(entry.Key)).Select(entry => new SegmentFile(entry.Key, (MemoryFile)entry.Value))];

    /// <summary>Its records, in their order.</summary>
    public List<Record> Records()
    {
        List<Record> records = [];
        byte[] header = new byte[RecordHeaderBytes];
        for (long at = HeaderBytes; HasHeader && Content.Read(header, at) == header.Length && header[4] != 0;)
        {
            long length = RecordHeaderBytes + BinaryPrimitives.ReadInt32LittleEndian(header.AsSpan(8)) + NumberAt(at + 16);
            long payload = at + RecordHeaderBytes + (RowBytes * BinaryPrimitives.ReadUInt16LittleEndian(header.AsSpan(6)));
            records.Add(new Record(at, length, DurableTo: NumberAt(at + 24), Index: NumberAt(payload + sizeof(long))));
            at += Padded(length);
        }
        return records;
    }

    /// <summary>Flips a bit of the byte at an offset, or cuts the file off there.</summary>
    public void Damage(long offset, bool isCut)
    {
        if (isCut)
            Content.SetLength(offset);
        else
            Content.Write([(byte)(Bytes(offset, 1)[0] ^ 1)], offset);
    }

    /// <summary>Some of its bytes.</summary>
    public byte[] Bytes(long offset, long count)
    {
        byte[] bytes = new byte[count];
        Content.Read(bytes, offset);
        return bytes;
    }

    private static long Padded(long length) => (length + Alignment - 1) / Alignment * Alignment;

    private long NumberAt(long offset)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        return Content.Read(bytes, offset) == bytes.Length ? BinaryPrimitives.ReadInt64LittleEndian(bytes) : 0;
    }

    /// <summary>One record.</summary>
    /// <param name="Offset">Where it begins in the file, in bytes.</param>
    /// <param name="Length">Its bytes, without padding.</param>
    /// <param name="DurableTo">The offset up to which the segment was durable when the record was written.</param>
    /// <param name="Index">In an archive, the index of its entry.</param>
    internal readonly record struct Record(long Offset, long Length, long DurableTo, long Index);
}
