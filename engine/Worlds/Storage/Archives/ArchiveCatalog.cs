using System.Buffers.Binary;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>What the full segments of one log of an archive hold, so that a start need not read them. Its size follows the number of
/// spans, not that of segments.
/// <para>It is only a shortcut: without a catalog that fits, a start reads all segments and writes a new one. Earlier releases overlook
/// the file, and may add and delete segments beside it.</para></summary>
/// <param name="Segments">The segments that it describes.</param>
/// <param name="LastEnd">Where the records of the last of them end.</param>
/// <param name="Spans">Their spans, in the order of the log.</param>
/// <param name="Ages">Their ages.</param>
internal sealed record ArchiveCatalog(SegmentNumbers Segments, long LastEnd, IReadOnlyList<ArchiveSpan> Spans, SegmentAges Ages)
{
    /// <summary>Name of the file, in the folder of the log.</summary>
    public const string FileName = "catalog";

    private const int Format = 1;

    /// <summary>Follows the spans, and says that each age was counted or confirmed. Release 0.4.0 writes none, and may have guessed its
    /// ages. It overlooks this number, whereas another <see cref="Format"/> would make it guess again.</summary>
    private const int AgesVersion = 2;

    private const int FingerprintBytes = 4096;

    /// <summary>The catalog that describes no segment.</summary>
    public static ArchiveCatalog Empty { get; } = new(SegmentNumbers.None, 0, [], SegmentAges.None);

    /// <summary>Tells the last segment from another one with its number, which a node writes after segments were moved away.</summary>
    public uint Fingerprint { get; init; }

    /// <summary>Whether the file had ages that may be guesses. They are not among the <see cref="Ages"/>.</summary>
    public bool HasDroppedAges { get; private init; }

    /// <summary>Reads the catalog of a log. It is empty if the file is missing, damaged or of a later release, or does not fit.</summary>
    /// <param name="log">The log; see <see cref="ArchiveFolders"/>.</param>
    /// <param name="folder">Its folder.</param>
    /// <param name="present">The segments there.</param>
    /// <param name="expired">The last index that the retention has deleted; 0 if there is none.</param>
    /// <param name="notes">Receives a note if the file cannot be read.</param>
    public static ArchiveCatalog Read(int log, StorePath folder, SegmentNumbers present, long expired, ICollection<RecoveryNote> notes)
    {
        StorePath path = folder.Child(FileName);
        if (!path.IsFile)
            return Empty;
        if (Parse(log, path.ReadBytes()) is { } catalog)
            return catalog.Fits(folder, present, expired) ? catalog : Empty;
        notes.Add(new RecoveryNote(path, 0, "the catalog of the archive is damaged or of a later release, so all segments were read"));
        return Empty;
    }

    /// <summary>The checksum of the bytes around the end of a segment's records. What lies beyond the file counts as zeros.</summary>
    public static uint FingerprintOf(StorePath folder, long segment, long end)
    {
        long from = Math.Max(0, end - FingerprintBytes);
        byte[] bytes = new byte[end - from + RecordHeader.Size];
        using IFile file = Segment.PathOf(folder, segment).Open(FileUse.Read);
        file.Read(bytes, from);
        return Crc32C.Of(bytes);
    }

    /// <summary>Replaces the file in a folder atomically.</summary>
    /// <exception cref="IOException">The write or a sync failed.</exception>
    public void Write(StorePath folder, bool isSynced)
    {
        var writer = new RecordWriter();
        writer.Int(Format);
        writer.Long(LastEnd);
        writer.Int((int)Fingerprint);
        WritePairs(writer, Segments.Ranges);
        WritePairs(writer, [.. Ages.Marks.Select(mark => (mark.Segment, mark.Age.Ticks))]);
        writer.Int(Spans.Count);
        foreach (ArchiveSpan span in Spans)
            WriteSpan(writer, span);
        writer.Int(AgesVersion);
        writer.Int((int)Crc32C.Of(writer.Written));
        Durable.Replace(folder.Child(FileName), writer.Written, isSynced);
    }

    private static ArchiveCatalog? Parse(int log, ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < 2 * sizeof(int)
            || BinaryPrimitives.ReadUInt32LittleEndian(bytes[^sizeof(int)..]) != Crc32C.Of(bytes[..^sizeof(int)]))
            return null;
        var reader = new RecordReader(bytes[..^sizeof(int)]);
        if (reader.Int() != Format)
            return null;
        (long end, uint fingerprint) = (reader.Long(), (uint)reader.Int());
        var segments = new SegmentNumbers(ReadPairs(ref reader));
        var ages = new SegmentAges([.. ReadPairs(ref reader).Select(pair => (pair.One, new TimeSpan(pair.Other)))]);
        var spans = new ArchiveSpan[reader.Int()];
        for (int i = 0; i < spans.Length; i++)
            spans[i] = ReadSpan(ref reader, log);
        bool areAgesSure = !reader.IsAtEnd && reader.Int() == AgesVersion;
        return new ArchiveCatalog(segments, end, spans, areAgesSure ? ages : SegmentAges.None)
        {
            Fingerprint = fingerprint,
            HasDroppedAges = !areAgesSure && ages.Marks.Count > 0,
        };
    }

    private static void WritePairs(RecordWriter writer, IReadOnlyList<(long, long)> pairs)
    {
        writer.Int(pairs.Count);
        foreach ((long one, long other) in pairs)
        {
            writer.Long(one);
            writer.Long(other);
        }
    }

    private static (long One, long Other)[] ReadPairs(ref RecordReader reader)
    {
        var pairs = new (long, long)[reader.Count(2 * sizeof(long))];
        for (int i = 0; i < pairs.Length; i++)
            pairs[i] = (reader.Long(), reader.Long());
        return pairs;
    }

    private static void WriteSpan(RecordWriter writer, ArchiveSpan span)
    {
        writer.Flag(span.Before is not null);
        foreach (long number in (long[])[span.Segment, span.Offset, span.First, (long)(span.Before ?? 0)])
            writer.Long(number);
        foreach (long number in (long[])[span.LastSegment, span.Last, (long)(span.After ?? 0)])
            writer.Long(number);
        writer.Int(span.Batches?.Count ?? -1);
        foreach ((BatchId first, BatchId last) in span.Batches?.Values ?? [])
        {
            writer.Id(first);
            writer.Id(last);
        }
    }

    private static ArchiveSpan ReadSpan(ref RecordReader reader, int log)
    {
        bool hasLinks = reader.Flag();
        var span = new ArchiveSpan(log, reader.Long(), reader.Long(), reader.Long(), Hash(reader.Long()))
        {
            LastSegment = reader.Long(),
            Last = reader.Long(),
            After = Hash(reader.Long()),
        };
        int origins = reader.Int();
        Dictionary<NodeId, (BatchId First, BatchId Last)> batches = [];
        for (int i = 0; i < origins; i++)
            ArchiveSpan.Note(batches, (reader.Id(), reader.Id()));
        return origins < 0 ? span : span with { Batches = batches };

        ulong? Hash(long stored) => hasLinks ? (ulong)stored : null;
    }

    /// <summary>A span without links cannot be cut where a segment is lost: only its records tell which batches are left. What the
    /// retention has deleted since the catalog was written is no loss, and must not cost the ages.</summary>
    private static bool IsWhole(ArchiveSpan span, SegmentNumbers present, long expired)
    {
        long first = span.First <= expired ? Math.Max(span.Segment, present.First) : span.Segment;
        return present.Within(first, span.LastSegment).Count > span.LastSegment - first;
    }

    private bool Fits(StorePath folder, SegmentNumbers present, long expired) =>
        present.Contains(Segments.Last) && FingerprintOf(folder, Segments.Last, LastEnd) == Fingerprint
        && Spans.All(span => span.Before is not null || IsWhole(span, present, expired));
}
