using Akka.Actor;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.Writing;

namespace Aurigraph.Storage.Archives;

/// <summary>The archive of a slim node: committed entries with their bodies, in segment files that are only appended to. After a crash a
/// slim node may store entries a second time; readers take each index once.</summary>
internal sealed class DurableArchive : IArchive, IDisposable
{
    private const long RecordBytes = 128;

    private readonly RecordWriter _record = new();
    private readonly RecordContent[] _body = new RecordContent[1];
    private readonly ContentAddress[] _address = new ContentAddress[1];
    private readonly string _folder;
    private readonly SegmentLogSettings _settings;
    private readonly StorageCounters _counters;
    private readonly ICollection<RecoveryNote> _notes;
    private readonly GroupWriter _writer;
    private SegmentLog? _log;

    /// <summary>Opens the archive in a folder and checks the files there. Creates files only with the first entry, since most nodes keep no
    /// archive.</summary>
    public DurableArchive(
        string folder, SegmentLogSettings settings, StorageCounters counters, ICollection<RecoveryNote> notes, Action<Exception> failed)
    {
        (_folder, _settings, _counters, _notes) = (folder, settings, counters, notes);
        if (Directory.Exists(folder))
            _log = Open();
        _writer = new GroupWriter("archive writer", folder, () => _log?.Commit(), failed, counters, settings.Disk);
    }

    /// <inheritdoc/>
    public void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() => Write(entries), (RecordBytes * entries.Count) + bytes, replyTo, completion));

    /// <summary>Completes queued writes and closes the files.</summary>
    public void Dispose()
    {
        _writer.Dispose();
        _log?.Dispose();
    }

    private void Write(IReadOnlyList<LogEntry> entries)
    {
        foreach (LogEntry entry in entries.Where(e => e.Payload is BatchPayload or OperationPayload))
            Write(entry);
    }

    private void Write(LogEntry entry)
    {
        _log ??= Open();
        _record.Clear();
        _record.Entry(entry);
        bool hasBody = entry.Payload is BatchPayload { Body: not null };
        if (entry.Payload is BatchPayload { Body: { } body })
            _body[0] = RecordContent.Of(body.Payload.Content);
        _log.Append(RecordKind.Archived, _record.Written, hasBody ? _body : [], _address);
        _body[0] = default;
    }

    private SegmentLog Open() => SegmentLog.Open(_folder, _settings, _counters, new ArchiveCheck(), _notes);

    /// <summary>Checks that every record can be read.</summary>
    private sealed class ArchiveCheck : IRecordVisitor
    {
        public void Visit(RecordKind kind, long segment, ReadOnlySpan<byte> payload, ReadOnlySpan<ContentAddress> contents)
        {
            if (kind != RecordKind.Archived)
                throw new FormatException($"unexpected record of kind {(byte)kind} in an archive");
            _ = new RecordReader(payload).Entry(out _);
        }
    }
}
