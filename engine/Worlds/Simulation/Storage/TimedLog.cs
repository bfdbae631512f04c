using Akka.Actor;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Simulation.Storage;

/// <summary>Tells the model of the page cache which bodies a real log store writes and reads. The store itself names only their
/// sizes.</summary>
internal sealed class TimedLog(ILogStore store, ModelledTimes times) : ILogStore
{
    /// <inheritdoc/>
    public DiskGeneration DiskGeneration => store.DiskGeneration;

    /// <inheritdoc/>
    public long FreeBytes => store.FreeBytes;

    /// <inheritdoc/>
    public IUnarchivedLog? Unarchived => store.Unarchived;

    /// <inheritdoc/>
    public void Append(DurableWrite write, IActorRef replyTo, object completion, params BatchBody[] bodies)
    {
        foreach (BatchBody body in bodies)
            times.OnWritten(body.Reference);
        foreach (LogEntry entry in write.Entries)
        {
            if (entry.Payload is BatchPayload { Body: { } carried })
                times.OnWritten(carried.Reference);
        }
        store.Append(write, replyTo, completion, bodies);
    }

    /// <inheritdoc/>
    public void AppendBody(BatchBody body, IActorRef replyTo, object completion)
    {
        times.OnWritten(body.Reference);
        store.AppendBody(body, replyTo, completion);
    }

    /// <inheritdoc/>
    public void ReadBodies(IReadOnlyList<BatchReference> references, IActorRef replyTo, Func<IReadOnlyList<BatchBody>, object> completion)
    {
        times.AnnounceRead(references);
        store.ReadBodies(references, replyTo, completion);
    }

    /// <inheritdoc/>
    public void SaveDiskGeneration(DiskGeneration diskGeneration, IActorRef replyTo, object completion) =>
        store.SaveDiskGeneration(diskGeneration, replyTo, completion);

    /// <inheritdoc/>
    public RecoveredLog Recover() => store.Recover();

    /// <inheritdoc/>
    public IReadOnlyCollection<BatchReference> UnnamedBodies() => store.UnnamedBodies();

    /// <inheritdoc/>
    public void RaiseIncarnation(long incarnation, IActorRef replyTo, object completion) =>
        store.RaiseIncarnation(incarnation, replyTo, completion);

    /// <inheritdoc/>
    public void Compact(SnapshotMark upTo) => store.Compact(upTo);

    /// <inheritdoc/>
    public void DropBody(BatchId id) => store.DropBody(id);
}
