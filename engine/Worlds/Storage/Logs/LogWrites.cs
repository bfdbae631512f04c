using Akka.Actor;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Logs;

/// <summary>Writes to one log: appends a record for each write, and updates the contents. Only for the writer's thread.</summary>
/// <param name="log">Takes the records.</param>
/// <param name="contents">The contents of the log.</param>
/// <param name="gate">Guards <paramref name="contents"/>.</param>
internal sealed class LogWrites(SegmentLog log, LogContents contents, Lock gate)
{
    private readonly RecordWriter _writer = new();
    private RecordContent[] _bodies = new RecordContent[16];
    private ContentAddress[] _addresses = new ContentAddress[16];

    /// <summary>Stores a new incarnation.</summary>
    public void WriteIncarnation(long incarnation)
    {
        _writer.Clear();
        _writer.Long(incarnation);
        log.Append(RecordKind.Incarnation, _writer.Written);
        lock (gate)
            contents.SetIncarnation(incarnation);
    }

    /// <summary>Stores a write of the consensus core as one record, so that a crash leaves all of it or nothing.</summary>
    public void Write(DurableWrite write)
    {
        _writer.Clear();
        _writer.State(write.ProtocolState);
        _writer.Flag(write.Snapshot is not null);
        if (write.Snapshot is { } snapshot)
            _writer.Mark(snapshot);
        _writer.Int(write.Entries.Count);
        int bodies = 0;
        foreach (LogEntry entry in write.Entries)
        {
            _writer.Entry(entry);
            if (entry.Payload is BatchPayload { Body: { } body })
                Add(bodies++, body);
        }
        long segment = log.Append(RecordKind.Write, _writer.Written, _bodies.AsSpan(0, bodies), _addresses);
        lock (gate)
            Apply(write, segment);
        Array.Clear(_bodies, 0, bodies);
    }

    /// <summary>Stores a body, unless it is stored already.</summary>
    public void Write(BatchBody body)
    {
        lock (gate)
        {
            if (contents.Find(body.Reference.Id) is { } kept && kept.Reference.Digest == body.Reference.Digest)
                return;
        }
        _writer.Clear();
        _writer.Reference(body.Reference);
        Add(0, body);
        log.Append(RecordKind.Body, _writer.Written, _bodies.AsSpan(0, 1), _addresses);
        lock (gate)
            contents.AddBody(body.Reference, _addresses[0]);
        _bodies[0] = default;
    }

    /// <summary>Removes the entries up to a mark.</summary>
    public void Compact(SnapshotMark upTo)
    {
        _writer.Clear();
        _writer.Mark(upTo);
        log.Append(RecordKind.Compaction, _writer.Written);
        lock (gate)
            contents.Compact(upTo);
    }

    /// <summary>Removes a body, unless an entry refers to it.</summary>
    public void Drop(BatchId id)
    {
        lock (gate)
        {
            if (!contents.Drop(id))
                return;
        }
        _writer.Clear();
        _writer.Id(id);
        log.Append(RecordKind.BodyDropped, _writer.Written);
    }

    private void Apply(DurableWrite write, long segment)
    {
        contents.SetHardState(write.ProtocolState);
        if (write.Snapshot is { } snapshot)
            contents.Replace(snapshot);
        int next = 0;
        for (int i = 0; i < write.Entries.Count; i++)
        {
            LogEntry entry = write.Entries[i];
            bool hasBody = entry.Payload is BatchPayload { Body: not null };
            if (i == 0)
                contents.Truncate(entry.Index);
            contents.Add(entry, segment, hasBody ? _addresses[next++] : null);
        }
    }

    private void Add(int position, BatchBody body)
    {
        if (!body.IsMaterialised)
            throw new InvariantException($"Cannot store the body of {body.Reference}: it has a size but no content.");
        if (position == _bodies.Length)
        {
            Array.Resize(ref _bodies, _bodies.Length * 2);
            Array.Resize(ref _addresses, _addresses.Length * 2);
        }
        _bodies[position] = new RecordContent(body.Payload.Content, body.Checksum);
    }
}

/// <summary>A queued write.</summary>
/// <param name="stage">Performs the write, up to the sync.</param>
/// <param name="bytes">Bytes that the write holds in memory.</param>
/// <param name="replyTo">The actor to notify; null for none.</param>
/// <param name="completion">The message that it gets once the write is durable.</param>
internal sealed class QueuedWrite(Action stage, long bytes, IActorRef? replyTo = null, object? completion = null) : IQueuedWrite
{
    /// <inheritdoc/>
    public long Bytes { get; } = bytes;

    /// <inheritdoc/>
    public WriteKind Kind { get; init; }

    /// <inheritdoc/>
    public IActorRef? ReplyTo { get; } = replyTo;

    /// <inheritdoc/>
    public object? Completion { get; } = completion;

    /// <inheritdoc/>
    public void Stage() => stage();
}
