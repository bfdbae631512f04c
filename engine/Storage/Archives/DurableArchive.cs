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
/// slim node may store entries a second time; readers take each index once. A record holds the entry and may end with its
/// <see cref="HashLink"/>, which earlier releases neither write nor read.</summary>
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
    private readonly List<Action> _afterCommit = [];
    private volatile SegmentLog? _log;

    /// <summary>Opens the archive in a folder and checks the files there. Creates files only with the first entry, since most nodes keep no
    /// archive.</summary>
    public DurableArchive(
        string folder, SegmentLogSettings settings, StorageCounters counters, ICollection<RecoveryNote> notes, Action<Exception> failed)
    {
        (_folder, _settings, _counters, _notes) = (folder, settings, counters, notes);
        if (Directory.Exists(folder))
            _log = Open();
        Extent.End = _log?.End ?? default;
        _writer = new GroupWriter("archive writer", folder, Commit, failed, counters, settings.Disk);
    }

    /// <summary>What readers may read.</summary>
    public ArchiveExtent Extent { get; } = new();

    /// <inheritdoc/>
    public void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion) =>
        Store(entries, null, bytes, replyTo, completion);

    /// <summary>Stores entries, each with the link of the same position if there are links.</summary>
    public void Store(IReadOnlyList<LogEntry> entries, HashLink[]? links, long bytes, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() => Write(entries, links), (RecordBytes * entries.Count) + bytes, replyTo, completion));

    /// <summary>Calls an action on the writer's thread once all entries stored so far are durable; never if a write fails.</summary>
    public void WhenDurable(Action action) => _writer.Enqueue(new QueuedWrite(() => _afterCommit.Add(action), 0, null, null));

    /// <summary>Reads from a segment within the <see cref="Extent"/>. Thread-safe.</summary>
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

    /// <summary>Completes queued writes and closes the files.</summary>
    public void Dispose()
    {
        _writer.Dispose();
        _log?.Dispose();
    }

    private void Commit()
    {
        _log?.Commit();
        Extent.End = _log?.End ?? default;
        foreach (Action action in _afterCommit)
            action();
        _afterCommit.Clear();
    }

    private void Write(IReadOnlyList<LogEntry> entries, HashLink[]? links)
    {
        for (int i = 0; i < entries.Count; i++)
        {
            if (entries[i].Payload is BatchPayload or OperationPayload)
                Write(entries[i], links?[i]);
        }
    }

    private void Write(LogEntry entry, HashLink? link)
    {
        _log ??= Open();
        _record.Clear();
        _record.Entry(entry);
        if (link is { } hashes)
        {
            _record.Long((long)hashes.Before);
            _record.Long((long)hashes.After);
        }
        bool hasBody = entry.Payload is BatchPayload { Body: not null };
        if (entry.Payload is BatchPayload { Body: { } body })
            _body[0] = RecordContent.Of(body.Payload.Content);
        Extent.Add(_log.Append(RecordKind.Archived, _record.Written, hasBody ? _body : [], _address), entry.Index.Value);
        _body[0] = default;
    }

    private SegmentLog Open() => SegmentLog.Open(_folder, _settings, _counters, new ArchiveCheck(Extent), _notes);

    /// <summary>Checks that every record can be read, and notes its index.</summary>
    private sealed class ArchiveCheck(ArchiveExtent extent) : IRecordVisitor
    {
        public void Visit(RecordKind kind, long segment, ReadOnlySpan<byte> payload, ReadOnlySpan<ContentAddress> contents)
        {
            if (kind != RecordKind.Archived)
                throw new FormatException($"unexpected record of kind {(byte)kind} in an archive");
            extent.Add(segment, new RecordReader(payload).Entry(out _).Index.Value);
        }
    }
}
