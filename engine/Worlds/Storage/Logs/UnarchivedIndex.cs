using System.Buffers.Binary;
using System.Globalization;
using Aurigraph.Node.Wire;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Logs;

/// <summary>A file that lists consecutive compacted entries, and where their bodies are. Its name has all that a start must know.</summary>
/// <param name="First">The index of its first entry.</param>
/// <param name="Segment">The bodies are in this segment of the log, or in the next.</param>
internal readonly record struct UnarchivedIndex(LogIndex First, long Segment)
{
    /// <summary>How the names of these files end.</summary>
    public const string Extension = ".index";

    private const int EntriesMax = 4096;
    private const byte Format = 1;

    /// <summary>The name of the file. Names sort like their entries.</summary>
    public string Name => FormattableString.Invariant($"{First.Value:D19}-{Segment:D12}{Extension}");

    /// <summary>Reads a name; null if it is not that of such a file.</summary>
    public static UnarchivedIndex? Named(string name) =>
        name.Split('-', '.') is [var first, var segment, _] && name.EndsWith(Extension, StringComparison.Ordinal)
        && long.TryParse(first, CultureInfo.InvariantCulture, out long index)
        && long.TryParse(segment, CultureInfo.InvariantCulture, out long number) ? new UnarchivedIndex(new LogIndex(index), number) : null;

    /// <summary>Whether an entry may be added to the file while it has so many.</summary>
    public bool Takes(IndexedEntry entry, int count) =>
        count < EntriesMax && entry.Entry.Index == First + count && (entry.Body.Length == 0 || entry.Body.Segment - Segment is 0 or 1);

    /// <summary>Replaces the file atomically.</summary>
    public void Write(StorePath folder, IReadOnlyList<IndexedEntry> entries, bool isSynced)
    {
        var writer = new RecordWriter();
        writer.Byte(Format);
        writer.Int(entries.Count);
        foreach ((LogEntry entry, ContentAddress body, ArchivePart.Link link) in entries)
        {
            writer.Entry(entry);
            writer.Long(body.Segment);
            writer.Long(body.Offset);
            writer.Int(body.Length);
            writer.Int(unchecked((int)body.Crc));
            writer.Flag(link.IsKnown);
            writer.Long(unchecked((long)link.Before));
            writer.Long(unchecked((long)link.After));
        }
        writer.Int(unchecked((int)Crc32C.Of(writer.Written)));
        Durable.Replace(folder.Child(Name), writer.Written, isSynced);
    }

    /// <summary>Reads the file; null if it is missing, damaged or of a later format.</summary>
    public List<IndexedEntry>? Read(StorePath folder)
    {
        StorePath path = folder.Child(Name);
        ReadOnlySpan<byte> bytes = path.IsFile ? path.ReadBytes() : [];
        if (bytes is not [Format, _, _, _, _, ..] || Crc32C.Of(bytes[..^4]) != BinaryPrimitives.ReadUInt32LittleEndian(bytes[^4..]))
            return null;
        var reader = new RecordReader(bytes[1..]);
        List<IndexedEntry> entries = [];
        for (int left = reader.Int(); left > 0; left--)
        {
            entries.Add(new IndexedEntry(
                reader.Entry(out _),
                new ContentAddress(reader.Long(), reader.Long(), reader.Int(), unchecked((uint)reader.Int())),
                new ArchivePart.Link(reader.Flag(), unchecked((ulong)reader.Long()), unchecked((ulong)reader.Long()))));
        }
        return entries;
    }
}

/// <summary>An entry, and where its body is.</summary>
/// <param name="Entry">The entry, without its body.</param>
/// <param name="Body">The address of the body. If none is stored, it has no length, and the segment of the entry.</param>
/// <param name="Link">The ledger's hashes around the entry.</param>
internal readonly record struct IndexedEntry(LogEntry Entry, ContentAddress Body, ArchivePart.Link Link = default);
