using Akka.Actor;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>The durable log of one simulated node. It outlives the node's incarnations and holds exactly what the disk has completed: a
/// write takes effect when its completion fires, so a crash loses the writes in progress.</summary>
internal sealed partial class VirtualLogStore(VirtualDisk disk, int node, StoredBodies bodies) : ILogStore, IKernelEvent
{
    private const int RecordHeader = 16;
    private const int StateSize = 24;

    private readonly List<LogEntry> _entries = [];
    private readonly List<ulong> _checksums = [];
    private readonly int _self = bodies.AddDisk();
    private readonly Pool<TellEvent> _tells = disk.Kernel.PoolOf<TellEvent>();

    // Records in progress, as Keep takes them. They complete in order, and a write ends with its last record.
    private readonly Queue<(object Record, bool IsLast)> _inProgress = new();
    private ProtocolState? _state;
    private bool _hasRun;
    private bool _isClosed;
    private long _incarnation;

    /// <inheritdoc/>
    /// <remarks>The cluster already exists when the run begins.</remarks>
    public DiskGeneration DiskGeneration { get; private set; } = DiskGeneration.Preset;

    /// <inheritdoc/>
    public long FreeBytes { get; set; } = long.MaxValue;

    /// <summary>Called for each body that has become durable.</summary>
    public Action<BatchReference>? BodyStored { get; init; }

    /// <summary>Called for each body that is dropped.</summary>
    public Action<BatchId>? BodyDropped { get; init; }

    /// <summary>The thread that writes; null if writes go to the disk at once and cost no CPU time.</summary>
    public WriterThread? Writer { get; init; }

    /// <summary>The thread that reads through the page cache; null if every read goes to the disk.</summary>
    public LogReader? Reader { get; init; }

    /// <summary>Called when a request fails.</summary>
    public Action? DiskFailed { get; init; }

    /// <summary>Remembers writes that are not on the disk yet, although they were acknowledged; null if there are none.</summary>
    public PageCache? Cache { get; init; }

    /// <summary>The requests that fail now, once for each fault.</summary>
    public List<DiskRequests> Errors { get; } = [];

    /// <summary>The durable entries after <see cref="Begin"/>.</summary>
    public IReadOnlyList<LogEntry> Entries => _entries;

    /// <summary>The point up to which the log was compacted; null when it begins at index 1.</summary>
    public SnapshotMark? Begin { get; private set; }

    /// <inheritdoc/>
    public RecoveredLog Recover() => new(
        _incarnation,
        !_hasRun ? null
            : new RestoredState(_state, [.. _entries.Select(BatchPayload.WithoutBody)], LogBegin: Begin, Checksums: _checksums.ToArray()),
        UnnamedBodies());

    /// <inheritdoc/>
    public IReadOnlyCollection<BatchReference> UnnamedBodies() => bodies.Unnamed(_self);

    /// <inheritdoc/>
    public void SaveDiskGeneration(DiskGeneration diskGeneration, IActorRef replyTo, object completion) =>
        Write(RecordHeader + 16 + (12 * (diskGeneration.Founders?.Count ?? 0)),
            () =>
        {
            DiskGeneration before = DiskGeneration;
            DiskGeneration = diskGeneration;
            Cache?.Add(() => DiskGeneration = before);
        }, replyTo, completion);

    /// <summary>Empties the disk while the node is down. The node then starts with a new disk generation.</summary>
    /// <param name="diskGeneration">The new disk generation.</param>
    public void Wipe(DiskGeneration diskGeneration)
    {
        DiskGeneration = diskGeneration;
        _incarnation = 0;
        _hasRun = false;
        _state = null;
        Begin = null;
        _entries.Clear();
        _checksums.Clear();
        _unarchived.Clear();
        Extent = UnarchivedExtent.None;
        bodies.Clear(_self);
    }

    /// <inheritdoc/>
    public void RaiseIncarnation(long incarnation, IActorRef replyTo, object completion) =>
        Write(RecordHeader + 8, () =>
        {
            long before = _incarnation;
            _incarnation = incarnation;
            Cache?.Add(() => _incarnation = before);
        }, replyTo, completion);

    /// <inheritdoc/>
    public void Append(DurableWrite write, IActorRef replyTo, object completion, params BatchBody[] bodies)
    {
        long bytes = write.ProtocolState is null ? 0 : RecordHeader + StateSize;
        foreach (LogEntry entry in write.Entries)
            bytes += RecordHeader + WireFormat.EntryHeader + (entry.Payload?.Size ?? 0);
        foreach (BatchBody body in bodies)
            bytes += RecordBytesOf(body);
        Write(bytes, write, replyTo, completion, bodies);
    }

    /// <summary>Accepts requests again when the node starts.</summary>
    public void Open() => _isClosed = false;

    /// <summary>Ends the writes in progress when the node crashes. Ignores requests until <see cref="Open"/>: actors that were just
    /// created still start, and a write after a lost one would leave a gap in the log.</summary>
    /// <param name="torn">Decides how many of their first records survive; null: none. A crash leaves all of a record or
    /// nothing.</param>
    public void Close(SeededGenerator? torn)
    {
        _isClosed = true;
        for (long left = torn?.NextInt64(_inProgress.Count + 1) ?? 0; left > 0; left--)
            Keep(_inProgress.Dequeue().Record);
        _inProgress.Clear();
    }

    /// <summary>Flips a bit in one entry. An empty log stays as it is.</summary>
    public void Damage(SeededGenerator generator)
    {
        if (_checksums.Count > 0)
            _checksums[(int)generator.NextInt64(_checksums.Count)] ^= 1UL << (int)generator.NextInt64(64);
    }

    /// <summary>Describes the damage that a node finds when it opens its log; null if the log is intact.</summary>
    public string? DamageFound(NodeId self)
    {
        for (int i = 0; i < _entries.Count; i++)
        {
            if (_entries[i].Checksum != _checksums[i])
                return Recover().State!.DamageOf(self, i);
        }
        return null;
    }

    /// <inheritdoc/>
    public void Compact(SnapshotMark upTo)
    {
        int gone = (int)Math.Clamp(upTo.Index - BeginIndex, 0, _entries.Count);
        for (int i = 0; i < gone; i++)
        {
            if (CountName(_entries[i], -1) is { } unnamed)
                bodies.Remove(_self, unnamed.Id);
        }
        _entries.RemoveRange(0, gone);
        _checksums.RemoveRange(0, gone);
        Begin = upTo;
    }

    /// <summary>The index of <see cref="Begin"/>; 0 when there is none.</summary>
    public LogIndex BeginIndex => Begin?.Index ?? LogIndex.Zero;

    private LogIndex LastIndex => _entries.Count > 0 ? _entries[^1].Index : BeginIndex;

    /// <inheritdoc/>
    public void AppendBody(BatchBody body, IActorRef replyTo, object completion) =>
        Write(RecordBytesOf(body), body.Reference, replyTo, completion);

    /// <inheritdoc/>
    public void ReadBodies(IReadOnlyList<BatchReference> references, IActorRef replyTo, Func<IReadOnlyList<BatchBody>, object> completion)
    {
        if (_isClosed)
            return;
        if (Errors.Contains(DiskRequests.Reads))
        {
            DiskFailed?.Invoke();
            return;
        }
        var found = new List<BatchBody>(references.Count);
        foreach (BatchReference reference in references)
        {
            if (bodies.Read(_self, reference) is { } body)
                found.Add(body);
        }
        var done = new BodiesRead(found, replyTo, completion);
        if (Reader is { } reader)
            reader.Read([.. found.Select(b => bodies.ExtentOf(b.Reference))], done);
        else
            disk.Read(node, found.Sum(b => b.Reference.Bytes), done);
    }

    /// <inheritdoc/>
    public void DropBody(BatchId id)
    {
        if (!bodies.IsNamed(_self, id))
            bodies.Remove(_self, id);
        BodyDropped?.Invoke(id);
    }

    /// <summary>The oldest write in progress is durable.</summary>
    void IKernelEvent.Fire(long argument)
    {
        for (bool isLast = false; !isLast;)
        {
            (object record, isLast) = _inProgress.Dequeue();
            Keep(record);
        }
    }

    private static long RecordBytesOf(BatchBody body) => RecordHeader + WireFormat.Reference + body.Reference.Bytes;

    /// <summary>Lets a write take effect: a body, a write of the core, or an action for anything else.</summary>
    private void Keep(object written)
    {
        if (written is BatchReference body)
            Store(body);
        else if (written is DurableWrite write)
            Store(write);
        else
            ((Action)written)();
    }

    private void Write(long bytes, object written, IActorRef replyTo, object completion, ReadOnlySpan<BatchBody> ahead = default)
    {
        if (_isClosed)
            return;
        if (Errors.Contains(DiskRequests.Writes) || Errors.Contains(DiskRequests.Syncs))
        {
            DiskFailed?.Invoke();
            return;
        }
        foreach (BatchBody body in ahead)
            _inProgress.Enqueue((body.Reference, false));
        _inProgress.Enqueue((written, true));
        var durable = TellEvent.From(_tells, replyTo, completion, before: this);
        if (Writer is { } writer)
            writer.Write(bytes, durable);
        else
            disk.Write(node, bytes, durable);
    }

    private void Store(BatchReference body)
    {
        // A body that is already stored is kept, because log entries may refer to it.
        if (TryAdd(body))
            Cache?.Add(Undo(body.Id));
        BodyStored?.Invoke(body);
    }

    private bool TryAdd(BatchReference body)
    {
        if (!bodies.TryAdd(_self, body))
            return false;
        Reader?.OnWritten(bodies.ExtentOf(body));
        return true;
    }

    private Action Undo(BatchId stored) => () => bodies.Remove(_self, stored);

    private void Store(DurableWrite write)
    {
        LogIndex from = write.Snapshot is null && write.Entries.Count > 0 ? write.Entries[0].Index : BeginIndex.Next;
        Cache?.Add(Undo(write.Snapshot is null && write.Entries.Count == 0 ? LogIndex.Max(from, LastIndex.Next) : from));
        _hasRun = true;
        _state = write.ProtocolState ?? _state;
        if (write.Snapshot is { } snapshot)
        {
            RemoveFrom(0);
            Begin = snapshot;
        }
        if (write.Entries.Count == 0)
            return;
        // A write that was in progress during a compaction can begin before the remaining log.
        int first = (int)(write.Entries[0].Index - BeginIndex) - 1;
        RemoveFrom(Math.Max(first, 0));
        foreach (LogEntry entry in write.Entries)
        {
            if (entry.Index <= BeginIndex)
                continue;
            Add(entry, entry.Checksum);
        }
    }

    private void Add(LogEntry entry, ulong checksum)
    {
        _entries.Add(entry);
        _checksums.Add(checksum);
        if (entry.Payload is BatchPayload { Body: { } carried })
            TryAdd(carried.Reference);
        CountName(entry, 1);
    }

    /// <summary>Returns what restores the log as it is now, before a write that changes the entries from an index on. Compactions are not
    /// undone.</summary>
    private Action Undo(LogIndex from)
    {
        int position = (int)Math.Clamp(from - BeginIndex - 1, 0, _entries.Count);
        LogEntry[] entries = [.. _entries.Skip(position)];
        ulong[] checksums = [.. _checksums.Skip(position)];
        (ProtocolState? state, SnapshotMark? begin, bool hasRun) = (_state, Begin, _hasRun);
        return () =>
        {
            RemoveFrom((int)Math.Clamp(from - BeginIndex - 1, 0, _entries.Count));
            (_state, _hasRun) = (state, hasRun);
            Begin = begin?.Index > BeginIndex || _entries.Count == 0 ? begin : Begin;
            for (int i = 0; i < entries.Length; i++)
            {
                if (entries[i].Index > BeginIndex)
                    Add(entries[i], checksums[i]);
            }
        };
    }

    /// <summary>Changes the number of entries that refer to the body of an entry. Returns the body if it has lost the last one.</summary>
    private BatchReference? CountName(LogEntry entry, int change) =>
        entry.Payload is BatchPayload { Reference: var body } && bodies.CountEntries(_self, body.Id, change) ? body : null;

    /// <summary>Removes all entries from a position on. Their bodies stay until they expire.</summary>
    private void RemoveFrom(int from)
    {
        for (int i = _entries.Count - 1; i >= from; i--)
            CountName(_entries[i], -1);
        _checksums.RemoveRange(from, _entries.Count - from);
        _entries.RemoveRange(from, _entries.Count - from);
    }

    private sealed class BodiesRead(
        List<BatchBody> found, IActorRef replyTo, Func<IReadOnlyList<BatchBody>, object> completion) : IKernelEvent
    {
        public void Fire(long argument) => replyTo.Tell(completion(found));
    }
}
