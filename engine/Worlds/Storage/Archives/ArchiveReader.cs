using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>Reads the durable entries of an archive while its node appends to it, each once and with rising indexes. It passes over gaps,
/// and does not return to one that is filled later. Holds one record at a time. Not thread-safe; use it only while the stores are
/// open.</summary>
public sealed class ArchiveReader
{
    private readonly DurableArchive _archive;
    private ArchiveSpan? _span;
    private (long Segment, long Offset) _next;

    // Where the records of the segment of _next end; null until that is needed.
    private long? _end;
    private long _passed;
    private ArchiveRecord? _record;

    internal ArchiveReader(DurableArchive archive, long from) => (_archive, _passed) = (archive, from - 1);

    /// <summary>Reads the next entry; null if there is none yet.</summary>
    /// <exception cref="CorruptStoreException">A record is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public ArchivedEntry? Next()
    {
        if (_span is null || _span.Last <= _passed)
        {
            if (_archive.Extent.FirstBeyond(_passed) is not { } span)
                return null;
            if (!GoesOnWith(span))
                (_next, _end) = (_archive.LogOf(span).Find(span, _passed + 1).Place, null);
            _span = span;
        }
        do
            _record = ReadNext(_span);
        while (_record.Index <= _passed);
        _passed = _record.Index;
        return new ArchivedEntry(_passed, _record.Entry.Term.Value, (_record.Entry.Payload as BatchPayload)?.Reference, _record.Link);
    }

    /// <summary>Reads the body of the entry that <see cref="Next"/> returned last; null if it has none.</summary>
    /// <exception cref="CorruptStoreException">The body is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public byte[]? ReadBody() =>
        _record?.Body is { } body ? _archive.LogOf(_span!).With(body.Segment, s => body.Read(s.File, s.Path)) : null;

    /// <summary>Reads the entry that <see cref="Next"/> returned last as the log had it, with its body.</summary>
    /// <exception cref="CorruptStoreException">The body is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public LogEntry ReadWhole() => _record!.Entry.Payload is BatchPayload batch && ReadBody() is { } content
        ? BatchPayload.Carrying(_record.Entry, new BatchBody(batch.Reference, new Payload(content.Length, content)))
        : _record.Entry;

    /// <summary>Whether a span is the one that was read to its end, and has grown since. The retention may have moved its start.</summary>
    private bool GoesOnWith(ArchiveSpan span) =>
        _span?.Log == span.Log && _span.Place.CompareTo(span.Place) <= 0 && span.Place.CompareTo(_next) <= 0;

    private ArchiveRecord ReadNext(ArchiveSpan span)
    {
        ArchiveLog log = _archive.LogOf(span);
        if (_next.Segment < span.LastSegment && _next.Offset >= (_end ??= log.EndOf(_next.Segment)))
            (_next, _end) = ((_next.Segment + 1, SegmentHeader.Size), null);
        ArchiveRecord record = log.RecordAt(_next.Segment, _next.Offset);
        _next.Offset = record.End;
        return record;
    }
}
