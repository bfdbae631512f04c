using Akka.Actor;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>An in-memory log that survives restarts of its node. A write is durable once it completes, which takes <see cref="Delay"/> and
/// does not happen while the log is <see cref="Held"/>. A crash loses incomplete writes.</summary>
internal sealed class InMemoryLogStore(Kernel kernel) : ILogStore
{
    private readonly Queue<(Action Keep, IActorRef ReplyTo, object Completion)> _waiting = new();
    private readonly SortedDictionary<(NodeId, long, long), BatchReference> _unnamed = [];
    private readonly Dictionary<BatchId, BatchBody> _bodies = [];
    private ProtocolState? _state;
    private bool _ran;
    private long _incarnation;
    private int _diskGeneration;

    public DiskGeneration DiskGeneration { get; set; } = DiskGeneration.Preset;

    public void SaveDiskGeneration(DiskGeneration diskGeneration, IActorRef replyTo, object completion) => Write(() => DiskGeneration = diskGeneration, replyTo, completion);

    /// <summary>How long a write or read takes.</summary>
    public Duration Delay { get; set; }

    /// <summary>Whether writes wait for <see cref="ReleaseAll"/>.</summary>
    public bool Held { get; set; }

    public List<LogEntry> Entries { get; } = [];

    /// <summary>The index of an entry whose checksum does not match; 0 for none.</summary>
    public LogIndex Corrupted { get; set; }

    /// <summary>The last entry before the log.</summary>
    public SnapshotMark? Begin { get; private set; }

    /// <summary>Called for each body that became durable.</summary>
    public Action<BatchReference> BodyStored { get; init; } = _ => { };

    /// <summary>Called for each body that was dropped.</summary>
    public Action<BatchId> BodyDropped { get; init; } = _ => { };

    /// <summary>The bodies that were read back.</summary>
    public List<BatchId> Reads { get; } = [];

    /// <summary>The bodies that a read does not find.</summary>
    public HashSet<BatchId> Missing { get; } = [];

    /// <summary>The bodies that were dropped.</summary>
    public List<BatchId> Dropped { get; } = [];

    /// <summary>Number of held writes.</summary>
    public int WaitingCount => _waiting.Count;

    /// <summary>Sets the state that an earlier incarnation left.</summary>
    public void Restore(long incarnation, ProtocolState state, params LogEntry[] entries)
    {
        (_incarnation, _state, _ran) = (incarnation, state, true);
        Entries.AddRange(entries);
    }

    /// <summary>Adds a body that an earlier incarnation wrote and no entry names.</summary>
    public void RestoreBody(BatchReference reference) => _unnamed[Key(reference.Id)] = reference;

    public RecoveredLog Recover() => new(_incarnation, _ran ? new RestoredState(_state, Entries.ToArray(), LogBegin: Begin,
        Checksums: [.. Entries.Select(e => e.Index == Corrupted ? ~e.Checksum : e.Checksum)]) : null, UnnamedBodies());

    public IReadOnlyCollection<BatchReference> UnnamedBodies() => _unnamed.Values.ToArray();

    public void RaiseIncarnation(long incarnation, IActorRef replyTo, object completion) =>
        Write(() => _incarnation = incarnation, replyTo, completion);

    public void Append(DurableWrite write, IActorRef replyTo, object completion, params BatchBody[] bodies) =>
        Write(() =>
        {
            Array.ForEach(bodies, Keep);
            Keep(write);
        }, replyTo, completion);

    public void Compact(SnapshotMark upTo)
    {
        Entries.RemoveRange(0, (int)(upTo.Index - (Begin?.Index ?? LogIndex.Zero)));
        Begin = upTo;
    }

    public void AppendBody(BatchBody body, IActorRef replyTo, object completion) =>
        Write(() => Keep(body), replyTo, completion);

    public void ReadBodies(IReadOnlyList<BatchReference> references, IActorRef replyTo, Func<IReadOnlyList<BatchBody>, object> completion)
    {
        Reads.AddRange(references.Select(r => r.Id));
        BatchBody[] found =
            [.. references.Where(r => !Missing.Contains(r.Id)).Select(r => _bodies.GetValueOrDefault(r.Id) ?? Given.Body(r))];
        Later(() => replyTo.Tell(completion(found)));
    }

    public void DropBody(BatchId id)
    {
        Dropped.Add(id);
        _unnamed.Remove(Key(id));
        BodyDropped(id);
    }

    private void Keep(BatchBody body)
    {
        _bodies[body.Reference.Id] = body;
        _unnamed[Key(body.Reference.Id)] = body.Reference;
        BodyStored(body.Reference);
    }

    /// <summary>Completes the held writes and stops holding.</summary>
    public void ReleaseAll()
    {
        Held = false;
        while (_waiting.TryDequeue(out (Action Keep, IActorRef ReplyTo, object Completion) write))
            Complete(write.Keep, write.ReplyTo, write.Completion);
    }

    /// <summary>Loses all incomplete writes.</summary>
    public void Crash()
    {
        _diskGeneration++;
        _waiting.Clear();
    }

    private void Write(Action keep, IActorRef replyTo, object completion)
    {
        if (Held)
            _waiting.Enqueue((keep, replyTo, completion));
        else
            Later(() => Complete(keep, replyTo, completion));
    }

    private void Later(Action action)
    {
        int diskGeneration = _diskGeneration;
        kernel.PostAfter(Delay, new ActionEvent(() =>
        {
            if (diskGeneration == _diskGeneration)
                action();
        }));
    }

    private static void Complete(Action keep, IActorRef replyTo, object completion)
    {
        keep();
        replyTo.Tell(completion);
    }

    private void Keep(DurableWrite write)
    {
        _ran = true;
        _state = write.ProtocolState ?? _state;
        if (write.Snapshot is { } snapshot)
        {
            Unname(0);
            Begin = snapshot;
        }
        if (write.Entries.Count == 0)
            return;
        int first = (int)(write.Entries[0].Index - (Begin?.Index ?? LogIndex.Zero)) - 1;
        Unname(Math.Max(first, 0));
        foreach (LogEntry entry in write.Entries.Skip(Math.Max(0, -first)))
        {
            Entries.Add(entry);
            if (entry.Payload is BatchPayload { Body: { } carried })
                _bodies[carried.Reference.Id] = carried;
            if (entry.Payload is BatchPayload batch)
                _unnamed.Remove(Key(batch.Reference.Id));
        }
    }

    private void Unname(int from)
    {
        foreach (BatchReference reference in Entries.Skip(from).Select(e => e.Payload).OfType<BatchPayload>().Select(p => p.Reference))
            _unnamed[Key(reference.Id)] = reference;
        Entries.RemoveRange(from, Entries.Count - from);
    }

    private static (NodeId, long, long) Key(BatchId id) => (id.Origin, id.Incarnation, id.Sequence);
}
