using Akka.Actor;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>The archive of a slim node: committed entries with their bodies, in segment files that are only appended to. After a crash a
/// slim node may store entries a second time; readers take each index once. A segment that is missing leaves a gap, and does not keep the
/// others from being read.</summary>
internal sealed class DurableArchive : IArchive, IDisposable
{
    private const long RecordBytes = 128;

    /// <summary>Writes wait while segments are deleted.</summary>
    private const int ExpiredAtOnceMax = 128;

    private readonly ArchiveLog[] _logs;
    private readonly IWriteQueue _writer;
    private readonly List<Action> _afterCommit = [];
    private readonly Lock _givenLock = new();
    private long _lowestGiven = long.MaxValue;

    /// <summary>Opens the archive in a folder. Reads only the segments that its catalogs do not describe.</summary>
    public DurableArchive(StorePath folder, SegmentLogSettings settings, StorageCounters counters, ICollection<RecoveryNote> notes,
        Action<Exception> failed, TimeProvider time)
    {
        (Folder, Extent) = (folder, new ArchiveExtent(ArchiveStart.Read(folder)));
        _writer = folder.Machine.NewWriter(StoreThread.ArchiveWriter, new GroupCommit(folder, Commit, failed, counters, settings.Disk));
        _logs = [.. ArchiveFolders.Of(folder).Select((path, number) => new ArchiveLog(number, path, settings, counters, Extent))];
        try
        {
            foreach (ArchiveLog log in _logs)
                log.Open(time.GetUtcNow().UtcDateTime, notes);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>Its folder.</summary>
    public StorePath Folder { get; }

    /// <summary>What readers may read.</summary>
    public ArchiveExtent Extent { get; }

    /// <inheritdoc cref="ArchiveLog.HasUnknownAges"/>
    public bool HasUnknownAges => _logs[ArchiveFolders.Streamed].HasUnknownAges;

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

    /// <summary>The log of a span within the <see cref="Extent"/>. Thread-safe.</summary>
    public ArchiveLog LogOf(ArchiveSpan span) => _logs[span.Log];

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

    /// <summary>See <see cref="ArchiveFeed.AgeAsync"/>. Call it only from <see cref="WhenDurable"/>.</summary>
    public void Age(TimeSpan passed) => _logs[ArchiveFolders.Streamed].Age(passed);

    /// <summary>See <see cref="ArchiveFeed.ExpireAsync"/>. Call it only from <see cref="WhenDurable"/>.</summary>
    public void Expire(TimeSpan retention, long neededFrom, Action<ArchiveDeletion> deleting)
    {
        ArchiveLog streamed = _logs[ArchiveFolders.Streamed];
        // The last entry stays: a node that restarts knows its history by it.
        long kept = Math.Min(neededFrom, Extent.LastIndex);
        int atOnce = Folder.Machine.Constants.Of(NodeConstant.ExpiredSegments, ExpiredAtOnceMax);
        (long Segment, ArchiveStart? Start)[] due =
        [
            .. streamed.SegmentsOf(retention).Take(atOnce).Select(segment => (segment, Start: streamed.StartAfter(segment)))
                .TakeWhile(old => old.Start is null || old.Start.Index < kept),
        ];
        if (due.Length == 0)
            return;
        long before = Extent.Expired;
        if (due.Select(old => old.Start).MaxBy(later => later?.Index) is { } start && start.Index > before)
        {
            start.Write(Folder);
            Extent.BeginAfter(start);
        }
        Folder.Machine.Reached(RarePaths.ArchiveExpired);
        deleting(new ArchiveDeletion(before + 1, Extent.Expired, due[0].Segment, due[^1].Segment));
        streamed.RemoveBefore(due[^1].Segment + 1);
        _logs[ArchiveFolders.Filled].RemoveBefore(Extent.SpansOf(ArchiveFolders.Filled) is [var first, ..] ? first.Segment : long.MaxValue);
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
            log.Commit();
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
