using Akka.Actor;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Benchmarks.Roles;

/// <summary>A log and an archive that complete every write at once. Only the node's loop may use it.</summary>
/// <param name="kept">How many of the latest bodies a peer that lags can still get.</param>
internal sealed class StandInDisk(int kept) : ILogStore, IArchive
{
    private readonly Dictionary<BatchId, BatchBody> _bodies = [];
    private readonly Queue<BatchId> _order = new();

    public DiskGeneration DiskGeneration { get; private set; } = new(Number: 1, Founders: null);

    public RecoveredLog Recover() => new(Incarnation: 0, State: null, Bodies: []);

    public IReadOnlyCollection<BatchReference> UnnamedBodies() => [];

    public void SaveDiskGeneration(DiskGeneration diskGeneration, IActorRef replyTo, object completion)
    {
        DiskGeneration = diskGeneration;
        replyTo.Tell(completion);
    }

    public void RaiseIncarnation(long incarnation, IActorRef replyTo, object completion) => replyTo.Tell(completion);

    public void Append(DurableWrite write, IActorRef replyTo, object completion, params BatchBody[] bodies)
    {
        IEnumerable<BatchBody> carried = write.Entries.Select(entry => (entry.Payload as BatchPayload)?.Body).OfType<BatchBody>();
        foreach (BatchBody body in carried.Concat(bodies))
            Keep(body);
        replyTo.Tell(completion);
    }

    public void AppendBody(BatchBody body, IActorRef replyTo, object completion)
    {
        Keep(body);
        replyTo.Tell(completion);
    }

    public void ReadBodies(IReadOnlyList<BatchReference> references, IActorRef replyTo, Func<IReadOnlyList<BatchBody>, object> completion)
    {
        BatchBody[] found = [.. references.Select(batch => _bodies.GetValueOrDefault(batch.Id)).OfType<BatchBody>()];
        replyTo.Tell(completion(found));
    }

    public void Compact(SnapshotMark upTo)
    {
    }

    public void DropBody(BatchId id) => _bodies.Remove(id);

    public void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion) => replyTo.Tell(completion);

    private void Keep(BatchBody body)
    {
        if (_bodies.TryAdd(body.Reference.Id, body))
            _order.Enqueue(body.Reference.Id);
        if (_order.Count > kept)
            _bodies.Remove(_order.Dequeue());
    }
}
