using Akka.Actor;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Logs;

/// <summary>The durable log of one node in segment files. One thread writes, and syncs once for all queued writes; another thread reads.
/// Entries are held in memory, bodies are not.</summary>
internal sealed partial class DurableLogStore : ILogStore, IDisposable
{
    /// <summary>The header of a record.</summary>
    private const long RecordBytes = 32;

    private readonly Lock _gate = new();
    private readonly LogContents _contents = new();
    private readonly StorePath _folder;
    private readonly DataFolder _owner;
    private readonly SegmentLog _log;
    private readonly LogWrites _writes;
    private readonly IWriteQueue _writer;
    private readonly IReadQueue _reader;
    private (long Segment, long Offset) _committedTo;

    /// <summary>Opens the log in a folder.</summary>
    /// <param name="owner">The data folder of the node.</param>
    /// <param name="folder">The folder of the log; created if it is missing.</param>
    /// <param name="settings">Settings of the segment files.</param>
    /// <param name="counters">Counts writes, reads and syncs.</param>
    /// <param name="notes">Receives what was found and repaired.</param>
    /// <param name="failed">Called once if the store stops after an error.</param>
    /// <exception cref="StorageException">Durable data is damaged, or a newer version of the program wrote it.</exception>
    public DurableLogStore(
        DataFolder owner, StorePath folder, SegmentLogSettings settings, StorageCounters counters, ICollection<RecoveryNote> notes,
        Action<Exception> failed)
    {
        bool read = false;
        _folder = folder;
        _owner = owner;
        _log = SegmentLog.Open(folder, settings with { Base = ToBase }, counters, _contents, notes);
        _committedTo = _log.End;
        _writes = new LogWrites(_log, _contents, _gate);
        try
        {
            _unarchived = new UnarchivedFiles(folder, settings, _contents.Begin is not null, notes);
            RemoveSegmentsBefore(_contents.FirstNeeded);
        }
        catch
        {
            _log.Dispose();
            throw;
        }
        _writer = folder.Machine.NewWriter(StoreThread.LogWriter, new GroupCommit(folder, Commit, failed, counters, settings.Disk));
        _reader = folder.Machine.NewReader(StoreThread.LogReader, folder, failed, settings.Disk);
        _unarchivedReader = new(() => folder.Machine.NewReader(StoreThread.UnarchivedReader, folder, failed, settings.Disk));

        byte[] ToBase()
        {
            // The first call comes after all records were read and before anything is written.
            if (!read)
                _contents.Complete(folder);
            read = true;
            return _contents.ToBase();
        }
    }

    /// <summary>Lends the memory of the bodies that are read; null to allocate it.</summary>
    public BodyPool? Pool { get; init; }

    /// <summary>Where the committed records end. Thread-safe.</summary>
    public (long Segment, long Offset) CommittedTo
    {
        get
        {
            lock (_gate)
                return _committedTo;
        }
    }

    /// <summary>The snapshot that the log begins after; null if it begins with its first entry.</summary>
    public SnapshotMark? Begin
    {
        get
        {
            lock (_gate)
                return _contents.Begin;
        }
    }

    /// <inheritdoc/>
    public DiskGeneration DiskGeneration => _owner.Identity.DiskGeneration;

    /// <inheritdoc/>
    public void SaveDiskGeneration(DiskGeneration diskGeneration, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() => _owner.SaveDiskGeneration(diskGeneration), RecordBytes, replyTo, completion));

    /// <inheritdoc/>
    public RecoveredLog Recover()
    {
        lock (_gate)
        {
            RestoredState? state = _contents.HasRun
                ? new RestoredState(_contents.State, [.. _contents.Entries.Select(kept => kept.Entry)], LogBegin: _contents.Begin)
                : null;
            return new RecoveredLog(_contents.Incarnation, state, [.. _contents.Unnamed]);
        }
    }

    /// <inheritdoc/>
    public IReadOnlyCollection<BatchReference> UnnamedBodies()
    {
        lock (_gate)
            return [.. _contents.Unnamed];
    }

    /// <inheritdoc/>
    public void RaiseIncarnation(long incarnation, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() => _writes.WriteIncarnation(incarnation), RecordBytes, replyTo, completion));

    /// <inheritdoc/>
    public void Append(DurableWrite write, IActorRef replyTo, object completion, params BatchBody[] bodies)
    {
        long bytes = RecordBytes + write.Entries.Sum(e => RecordBytes + e.Size) + bodies.Sum(b => RecordBytes + b.Payload.Content.Length);
        _writer.Enqueue(new QueuedWrite(Stage, bytes, replyTo, completion));

        // The bodies come first, because recovery keeps only the records before an unfinished one.
        void Stage()
        {
            foreach (BatchBody body in bodies)
                _writes.Write(body);
            _writes.Write(write);
        }
    }

    /// <inheritdoc/>
    public long FreeBytes => _folder.Machine.Files.FreeBytesOf(_folder);

    /// <inheritdoc/>
    public void Compact(SnapshotMark upTo) => _writer.Enqueue(new QueuedWrite(() => _writes.Compact(upTo), RecordBytes));

    /// <inheritdoc/>
    public void AppendBody(BatchBody body, IActorRef replyTo, object completion) =>
        _writer.Enqueue(new QueuedWrite(() => _writes.Write(body), RecordBytes + body.Payload.Content.Length, replyTo, completion));

    /// <inheritdoc/>
    public void DropBody(BatchId id) => _writer.Enqueue(new QueuedWrite(() => _writes.Drop(id), RecordBytes));

    /// <inheritdoc/>
    public void ReadBodies(IReadOnlyList<BatchReference> references, IActorRef replyTo, Func<IReadOnlyList<BatchBody>, object> completion)
    {
        // Pin the segments now, so that the bodies stay readable if they are compacted or dropped meanwhile.
        var found = new List<PinnedBody>(references.Count);
        lock (_gate)
        {
            foreach (BatchReference reference in references)
            {
                if (_contents.Find(reference.Id) is { } kept)
                    found.Add(new PinnedBody(reference, _log.Pin(kept.Address.Segment), kept.Address));
            }
        }
        long bytes = found.Sum(body => (long)body.Address.Length);
        _reader.Enqueue(() => replyTo.Tell(completion([.. found.Select(Read)]), ActorRefs.NoSender), bytes);
    }

    /// <summary>Whether the log holds the body of a batch, with or without an entry.</summary>
    public bool HasBody(BatchReference batch)
    {
        lock (_gate)
            return _contents.Find(batch.Id) is not null;
    }

    /// <summary>Requires the bodies that a node needs to go on from a state. A body may be in an older segment than its entry, so the
    /// entries alone do not show that the oldest segments are lost.</summary>
    /// <exception cref="CorruptStoreException">A body is missing.</exception>
    public void RequireBodiesAfter(LedgerState state)
    {
        if (_log.FirstSegment == 1)
            return;
        var lastBatches = state.Marks.ToDictionary(mark => mark.Origin, mark => new BatchId(mark.Origin, mark.Incarnation, mark.Sequence));
        using Lock.Scope reading = _gate.EnterScope();
        foreach (StoredEntry entry in _contents.Entries.Where(entry => entry.Index > state.Applied))
        {
            // The ledger skips a batch that is not newer than the last one of its origin, so a node may never have stored that body.
            if (entry.Reference is not { Id: var id } || (lastBatches.TryGetValue(id.Origin, out BatchId last) && !id.IsAfter(last)))
                continue;
            if (_contents.Find(id) is null)
                throw new CorruptStoreException(
                    _folder, 0, $"the oldest segments of the log are missing, with the body of entry {entry.Index}");
            lastBatches[id.Origin] = id;
        }
    }

    /// <summary>Completes queued writes and closes the files.</summary>
    public void Dispose()
    {
        _writer.Dispose();
        _reader.Dispose();
        if (_unarchivedReader.IsValueCreated)
            _unarchivedReader.Value.Dispose();
        _log.Dispose();
    }

    private void Commit()
    {
        _log.Commit();
        long needed;
        lock (_gate)
            (needed, _committedTo) = (_contents.FirstNeeded, _log.End);
        if (needed > _log.FirstSegment)
            RemoveSegmentsBefore(needed);
    }

    private BatchBody Read(PinnedBody body)
    {
        try
        {
            Memory<byte> content = Pool?.Lend(body.Address.Length) ?? GC.AllocateUninitializedArray<byte>(body.Address.Length);
            body.Address.Read(body.Segment.File, body.Segment.Path, content.Span);
            return new BatchBody(body.Reference, new Payload(content.Length, content));
        }
        finally
        {
            _log.Unpin(body.Segment);
        }
    }

    private readonly record struct PinnedBody(BatchReference Reference, Segment Segment, ContentAddress Address);
}
