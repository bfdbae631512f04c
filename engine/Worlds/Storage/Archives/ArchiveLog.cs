using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;

namespace Aurigraph.Storage.Archives;

/// <summary>One of the two logs of an archive. It creates files only with its first entry, since most nodes keep no archive and most
/// archives have no gap. Only <see cref="With"/> is thread-safe.</summary>
internal sealed class ArchiveLog : IDisposable
{
    private readonly RecordWriter _record = new();
    private readonly RecordContent[] _body = new RecordContent[1];
    private readonly ContentAddress[] _address = new ContentAddress[1];
    private readonly SpanBuilder _spans;
    private readonly Func<SegmentLog> _open;
    private volatile SegmentLog? _log;

    /// <summary>Opens the log in a folder, and checks the files there.</summary>
    public ArchiveLog(int number, string folder, SegmentLogSettings settings, StorageCounters counters, ICollection<RecoveryNote> notes)
    {
        _spans = new SpanBuilder(number);
        SegmentLogSettings own = settings with { MayLackSegments = true, SpareFiles = 0, ClosesOldFiles = true };
        _open = () => SegmentLog.Open(folder, own, counters, new ArchiveRecords(_spans), notes);
        if (Directory.Exists(folder))
            _log = _open();
    }

    /// <summary>Stages an entry.</summary>
    public void Append(LogEntry entry, HashLink? link)
    {
        SegmentLog log = _log ??= _open();
        ArchiveRecords.Write(_record, entry, link);
        ReadOnlyMemory<byte>? body = (entry.Payload as BatchPayload)?.Body?.Payload.Content;
        _body[0] = body is { } content ? RecordContent.Of(content) : default;
        long segment = log.Append(RecordKind.Archived, _record.Written, body is null ? [] : _body, _address);
        _body[0] = default;
        _spans.Add(segment, log.StagedTo - ArchiveRecords.LengthOf(_record.Written.Length, body?.Length), entry, link);
    }

    /// <summary>Makes the staged entries durable, and then shows them to readers.</summary>
    public void Commit(ArchiveExtent extent)
    {
        _log?.Commit();
        _spans.Publish(extent);
    }

    /// <summary>Deletes the segments before a number, up to the first that is being read or written.</summary>
    public void RemoveBefore(long number) => _log?.RemoveBefore(number);

    /// <summary>Reads from a segment that a span names.</summary>
    /// <exception cref="IOException">The segment has been deleted since.</exception>
    public T With<T>(long number, Func<Segment, T> read)
    {
        Segment segment = _log!.Pin(number);
        try
        {
            return read(segment);
        }
        finally
        {
            _log.Unpin(segment);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _log?.Dispose();
}
