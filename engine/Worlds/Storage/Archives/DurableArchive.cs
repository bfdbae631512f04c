using Akka.Actor;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.Writing;

namespace Aurigraph.Storage.Archives;

/// <summary>The archive of a slim node: committed entries with their bodies, in segment files that are only appended to. After a crash a
/// slim node may store entries a second time; readers take each index once. A segment that is missing leaves a gap, and does not keep the
/// others from being read.</summary>
internal sealed class DurableArchive : IArchive, IDisposable
{
    private const long RecordBytes = 128;

    /// <summary>Writes wait while segments are deleted.</summary>
    private const int ExpiredAtOnceMax = 128;

    private readonly List<ArchiveLog> _logs = [];
    private readonly GroupWriter _writer;
    private readonly List<Action> _afterCommit = [];
    private readonly Lock _givenLock = new();
    private long _lowestGiven = long.MaxValue;

    /// <summary>Opens the archive in a folder and checks the files there.</summary>
    public DurableArchive(
        string folder, SegmentLogSettings settings, StorageCounters counters, ICollection<RecoveryNote> notes, Action<Exception> failed)
    {
        (Folder, Extent) = (folder, new ArchiveExtent(ArchiveStart.Read(folder)));
        _writer = new GroupWriter("archive writer", folder, Commit, failed, counters, settings.Disk);
        try
        {
            foreach (string log in ArchiveFolders.Of(folder))
                _logs.Add(new ArchiveLog(_logs.Count, log, settings, counters, notes));
            Commit();
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>Its folder.</summary>
    public string Folder { get; }

    /// <summary>What readers may read.</summary>
    public ArchiveExtent Extent { get; }

    /// <inheritdoc/>
    public void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion) =>
        Store(entries, new HashLink?[entries.Count], bytes, replyTo, completion);

    /// <summary>Stores entries of the committed stream, each with the link of the same position.</summary>
    public void Store(IReadOnlyList<LogEntry> entries, HashLink?[] links, long bytes, IActorRef replyTo, object completion) =>
        Enqueue(ArchiveFolders.Streamed, entries, links, bytes, replyTo, completion);

    /// <summary>Stores entries of another archive, each with the link of the same position.</summary>
    public void Fill(IReadOnlyList<LogEntry> entries, HashLink?[] links) =>
        Enqueue(ArchiveFolders.Filled, entries, links, entries.Sum(e => e.Size), null, null);

    /// <summary>Calls an action on the writer's thread once all entries stored so far are durable; never if a write fails.</summary>
    public void WhenDurable(Action action) => _writer.Enqueue(new QueuedWrite(() => _afterCommit.Add(action), 0, null, null));

    /// <summary>Reads from the segment of a span within the <see cref="Extent"/>. Thread-safe.</summary>
    public T With<T>(ArchiveSpan span, Func<Segment, T> read) => _logs[span.Log].With(span.Segment, read);

    /// <summary>Notes that another archive is taking entries from an index on. Thread-safe.</summary>
    public void NoteGiven(long index)
    {
        lock (_givenLock)
            _lowestGiven = Math.Min(_lowestGiven, index);
    }

    /// <summary>The lowest such index since the last call; the largest number if there was none.</summary>
    public long TakeLowestGiven()
    {
        lock (_givenLock)
            return Interlocked.Exchange(ref _lowestGiven, long.MaxValue);
    }

    /// <summary>See <see cref="ArchiveFeed.ExpireAsync"/>. Call it only from <see cref="WhenDurable"/>.</summary>
    public void Expire(DateTime writtenBefore, long neededFrom)
    {
        // The last entry stays: a node that restarts knows its history by it.
        long kept = Math.Min(neededFrom, Extent.LastIndex);
        ArchiveSpan? last = Extent.SegmentEnds(ArchiveFolders.Streamed, ExpiredAtOnceMax + 1).SkipLast(1)
            .TakeWhile(end => end.Last < kept && With(end, segment => File.GetLastWriteTimeUtc(segment.File)) < writtenBefore)
            .MaxBy(end => end.Last);
        if (last is null || last.Last < Extent.Expired)
            return;
        var start = new ArchiveStart(last.Last, last.After);
        start.Write(Folder);
        Extent.BeginAfter(start);
        foreach ((int number, ArchiveLog log) in _logs.Index())
            log.RemoveBefore(Extent.SegmentEnds(number, 1) is [var first, ..] ? first.Segment : long.MaxValue);
    }

    /// <summary>Completes queued writes and closes the files.</summary>
    public void Dispose()
    {
        _writer.Dispose();
        foreach (ArchiveLog log in _logs)
            log.Dispose();
    }

    private void Enqueue(int log, IReadOnlyList<LogEntry> entries, HashLink?[] links, long bytes, IActorRef? replyTo, object? completion)
    {
        long queued = (RecordBytes * entries.Count) + bytes;
        _writer.Enqueue(new QueuedWrite(() => Write(_logs[log], entries, links), queued, replyTo, completion));
    }

    private void Commit()
    {
        foreach (ArchiveLog log in _logs)
            log.Commit(Extent);
        foreach (Action action in _afterCommit)
            action();
        _afterCommit.Clear();
    }

    private static void Write(ArchiveLog log, IReadOnlyList<LogEntry> entries, HashLink?[] links)
    {
        for (int i = 0; i < entries.Count; i++)
        {
            if (entries[i].Payload is BatchPayload or OperationPayload)
                log.Append(entries[i], links[i]);
        }
    }
}
