using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;

namespace Aurigraph.Storage.Archives;

/// <summary>The records of an archive. One holds an entry, and may end with its <see cref="HashLink"/>, which the earliest releases
/// neither write nor read. The body of a batch is its only content.</summary>
/// <param name="spans">Receives each record that is visited.</param>
/// <param name="visited">Receives each entry with the address of its body; null if only the spans matter.</param>
internal sealed class ArchiveRecords(SpanBuilder spans, Action<LogEntry, ContentAddress?>? visited = null) : IRecordVisitor
{
    private (long Segment, long Offset) _next;

    /// <summary>Writes the payload of a record.</summary>
    public static void Write(RecordWriter record, LogEntry entry, HashLink? link)
    {
        record.Clear();
        record.Entry(entry);
        if (link is not { } hashes)
            return;
        record.Long((long)hashes.Before);
        record.Long((long)hashes.After);
    }

    /// <summary>Reads the payload of a record.</summary>
    /// <exception cref="FormatException">It is not that of an archive.</exception>
    public static (LogEntry Entry, HashLink? Link, bool HasBody) Read(ReadOnlySpan<byte> payload)
    {
        var record = new RecordReader(payload);
        LogEntry entry = record.Entry(out bool hasBody);
        return (entry, record.IsAtEnd ? null : new HashLink((ulong)record.Long(), (ulong)record.Long()), hasBody);
    }

    /// <inheritdoc/>
    public void Visit(RecordKind kind, long segment, ReadOnlySpan<byte> payload, ReadOnlySpan<ContentAddress> contents)
    {
        if (kind != RecordKind.Archived)
            throw new FormatException($"unexpected record of kind {(byte)kind} in an archive");
        (LogEntry entry, HashLink? link, bool hasBody) = Read(payload);
        long offset = _next.Segment == segment ? _next.Offset : SegmentHeader.Size;
        _next = (segment, offset + LengthOf(payload.Length, hasBody ? contents[0].Length : null));
        spans.Add(segment, offset, entry, link);
        visited?.Invoke(entry, hasBody ? contents[0] : null);
    }

    /// <summary>The bytes that a record takes in its segment.</summary>
    /// <param name="payload">Length of its payload.</param>
    /// <param name="body">Length of its body; null if it has none.</param>
    public static long LengthOf(int payload, int? body) => body is { } bytes
        ? new RecordHeader(RecordKind.Archived, 1, RecordHeader.RowSize + payload, 0, bytes, 0).Length
        : new RecordHeader(RecordKind.Archived, 0, payload, 0, 0, 0).Length;
}
