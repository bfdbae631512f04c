using Akka.Actor;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Node.Events;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Live.Nodes;

/// <summary>A log store that records in the journal which bodies are on disk, before the node is told.</summary>
internal sealed class JournalingLogStore(ILogStore store, NodeId node, JournalProbe journal, IActorRefProvider provider) : ILogStore
{
    private readonly Relay _relay = new(provider, node, journal);

    /// <inheritdoc/>
    public DiskGeneration DiskGeneration => store.DiskGeneration;

    /// <inheritdoc/>
    public long FreeBytes => store.FreeBytes;

    /// <inheritdoc/>
    public void SaveDiskGeneration(DiskGeneration diskGeneration, IActorRef replyTo, object completion) =>
        store.SaveDiskGeneration(diskGeneration, replyTo, completion);

    /// <inheritdoc/>
    public RecoveredLog Recover() => store.Recover();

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
        journal.On(new BodyDropped(node, id));
        store.DropBody(id);
    }

    private sealed record PendingBodies(BatchBody[] Bodies, IActorRef ReplyTo, object Completion);

    /// <summary>Receives the completions of the store, writes them to the journal and passes them on.</summary>
    private sealed class Relay(IActorRefProvider provider, NodeId node, JournalProbe journal) : MinimalActorRef
    {
        public override ActorPath Path { get; } = provider.RootPath / "kept-bodies" / node.ToString();

        public override IActorRefProvider Provider { get; } = provider;

        protected override void TellInternal(object message, IActorRef sender)
        {
            var kept = (PendingBodies)message;
            foreach (BatchBody body in kept.Bodies)
                journal.On(new BodyDurable(node, body.Reference));
            kept.ReplyTo.Tell(kept.Completion);
        }
    }
}
