using Akka.Actor;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Node.Events;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage;
using Aurigraph.Units;

namespace Aurigraph.Worlds;

/// <summary>A log store that tells a probe which bodies are on disk, before the node is told.</summary>
public sealed class BodyReportingLog(ILogStore store, NodeId node, INodeProbe probe, IActorRefProvider provider) : ILogStore
{
    private readonly Relay _relay = new(provider, node, probe);

    /// <inheritdoc/>
    public DiskGeneration DiskGeneration => store.DiskGeneration;

    /// <inheritdoc/>
    public long FreeBytes => store.FreeBytes;

    /// <inheritdoc/>
    public IUnarchivedLog? Unarchived => store.Unarchived;

    /// <summary>Tells a probe of the bodies that a start has found. A kill between a sync and its report leaves bodies that the probe does
    /// not know, with or without their entries.</summary>
    /// <param name="storage">The stores, just opened.</param>
    /// <param name="applied">The last entry of the checkpoint.</param>
    /// <param name="node">The node.</param>
    /// <param name="probe">The probe.</param>
    public static void ReportFound(NodeStorage storage, LogIndex applied, NodeId node, INodeProbe probe)
    {
        RecoveredLog recovered = storage.Log.Recover();
        IEnumerable<BatchReference> named = (recovered.State?.Entries ?? []).Where(entry => entry.Index > applied)
            .Select(entry => entry.Payload).OfType<BatchPayload>().Select(batch => batch.Reference);
        foreach (BatchReference reference in recovered.Bodies.Concat(named.Where(storage.HasBody)))
            probe.On(new BodyDurable(node, reference));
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
    public void Append(DurableWrite write, IActorRef replyTo, object completion, params BatchBody[] bodies) =>
        store.Append(write, _relay, new PendingBodies(bodies, replyTo, completion), bodies);

    /// <inheritdoc/>
    public void Compact(SnapshotMark upTo) => store.Compact(upTo);

    /// <inheritdoc/>
    public void AppendBody(BatchBody body, IActorRef replyTo, object completion) =>
        store.AppendBody(body, _relay, new PendingBodies([body], replyTo, completion));

    /// <inheritdoc/>
    public void ReadBodies(
        IReadOnlyList<BatchReference> references, IActorRef replyTo, Func<IReadOnlyList<BatchBody>, object> completion) =>
        store.ReadBodies(references, replyTo, completion);

    /// <inheritdoc/>
    public void DropBody(BatchId id)
    {
        probe.On(new BodyDropped(node, id));
        store.DropBody(id);
    }

    private sealed record PendingBodies(BatchBody[] Bodies, IActorRef ReplyTo, object Completion);

    /// <summary>Receives the completions of the store, tells the probe, and passes them on.</summary>
    private sealed class Relay(IActorRefProvider provider, NodeId node, INodeProbe probe) : MinimalActorRef
    {
        public override ActorPath Path { get; } = provider.RootPath / "kept-bodies" / node.ToString();

        public override IActorRefProvider Provider { get; } = provider;

        protected override void TellInternal(object message, IActorRef sender)
        {
            var kept = (PendingBodies)message;
            foreach (BatchBody body in kept.Bodies)
                probe.On(new BodyDurable(node, body.Reference));
            kept.ReplyTo.Tell(kept.Completion);
        }
    }
}
