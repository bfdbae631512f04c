using Akka.Actor;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Applies each request for a log store to a <see cref="PlainLog"/>, and notes which requests the store has confirmed.</summary>
internal sealed class WatchedLog : ILogStore
{
    private readonly ILogStore _store;
    private readonly Relay _relay;

    // The log after the last confirmed request, and after each later one.
    private readonly Queue<PlainLog> _possible;
    private PlainLog _latest;
    private long _requests;

    /// <summary>Begins with what a start has found.</summary>
    public WatchedLog(ILogStore store, PlainLog found, IActorRefProvider actors) =>
        (_store, _latest, _possible, _relay) = (store, found, new Queue<PlainLog>([found]), new Relay(this, actors));

    /// <summary>What the log may hold after a crash: all confirmed requests, and any number of the first others.</summary>
    public IReadOnlyList<PlainLog> Possible => [.. _possible];

    /// <inheritdoc/>
    public DiskGeneration DiskGeneration => _store.DiskGeneration;

    /// <inheritdoc/>
    public long FreeBytes => _store.FreeBytes;

    /// <inheritdoc/>
    public IUnarchivedLog? Unarchived => _store.Unarchived;

    /// <inheritdoc/>
    public RecoveredLog Recover() => _store.Recover();

    /// <inheritdoc/>
    public IReadOnlyCollection<BatchReference> UnnamedBodies() => _store.UnnamedBodies();

    /// <inheritdoc/>
    public void SaveDiskGeneration(DiskGeneration diskGeneration, IActorRef replyTo, object completion)
    {
        Expect(_latest with { Generation = diskGeneration });
        _store.SaveDiskGeneration(diskGeneration, _relay, new Confirmation(_requests, replyTo, completion));
    }

    /// <inheritdoc/>
    public void RaiseIncarnation(long incarnation, IActorRef replyTo, object completion)
    {
        Expect(_latest with { Incarnation = incarnation });
        _store.RaiseIncarnation(incarnation, _relay, new Confirmation(_requests, replyTo, completion));
    }

    /// <inheritdoc/>
    public void Append(DurableWrite write, IActorRef replyTo, object completion, params BatchBody[] bodies)
    {
        Expect(bodies.Aggregate(_latest, (log, body) => log.With(body)).With(write));
        _store.Append(write, _relay, new Confirmation(_requests, replyTo, completion), bodies);
    }

    /// <inheritdoc/>
    public void AppendBody(BatchBody body, IActorRef replyTo, object completion)
    {
        Expect(_latest.With(body));
        _store.AppendBody(body, _relay, new Confirmation(_requests, replyTo, completion));
    }

    /// <inheritdoc/>
    public void Compact(SnapshotMark upTo)
    {
        Expect(_latest.CompactedTo(upTo));
        _store.Compact(upTo);
    }

    /// <inheritdoc/>
    public void DropBody(BatchId id)
    {
        Expect(_latest.Without(id));
        _store.DropBody(id);
    }

    /// <inheritdoc/>
    public void ReadBodies(
        IReadOnlyList<BatchReference> references, IActorRef replyTo, Func<IReadOnlyList<BatchBody>, object> completion) =>
        _store.ReadBodies(references, replyTo, completion);

    private void Expect(PlainLog next)
    {
        _possible.Enqueue(_latest = next);
        _requests++;
    }

    private void OnConfirmed(long request)
    {
        while (_possible.Count > 1 + _requests - request)
            _possible.Dequeue();
    }

    private sealed record Confirmation(long Request, IActorRef ReplyTo, object Completion);

    /// <summary>Receives the completions of the store, and passes them on in the same instant.</summary>
    private sealed class Relay(WatchedLog log, IActorRefProvider provider) : MinimalActorRef
    {
        public override ActorPath Path { get; } = provider.RootPath / "watched-log";

        public override IActorRefProvider Provider { get; } = provider;

        protected override void TellInternal(object message, IActorRef sender)
        {
            var confirmation = (Confirmation)message;
            log.OnConfirmed(confirmation.Request);
            confirmation.ReplyTo.Tell(confirmation.Completion, sender);
        }
    }
}
