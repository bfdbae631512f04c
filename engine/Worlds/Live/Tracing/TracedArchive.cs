using Akka.Actor;
using Aurigraph.Consensus.Log;
using Aurigraph.Live.Time;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Live.Tracing;

/// <summary>Adds a span for each sampled batch that a slim node archives. It ends when the batch is durable.</summary>
internal sealed class TracedArchive(IArchive archive, BatchTracer tracer) : IArchive
{
    /// <inheritdoc/>
    public void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion)
    {
        bool isTraced = entries.Any(e => BatchTracer.SampledIn(e) is not null);
        archive.Store(
            entries, bytes, isTraced ? new Relay(tracer, entries, MonotonicClock.Instance.Now, (IInternalActorRef)replyTo) : replyTo,
            completion);
    }

    /// <summary>Passes a completion on, on the thread that sends it, so that completions keep their order.</summary>
    private sealed class Relay(BatchTracer tracer, IReadOnlyList<LogEntry> entries, VirtualTime start, IInternalActorRef replyTo)
        : MinimalActorRef
    {
        public override ActorPath Path => replyTo.Path;

        public override IActorRefProvider Provider => replyTo.Provider;

        protected override void TellInternal(object message, IActorRef sender)
        {
            foreach (LogEntry entry in entries)
            {
                if (BatchTracer.SampledIn(entry) is BatchReference batch)
                    tracer.End("archive", batch, entry.Index, start);
            }
            replyTo.Tell(message, sender);
        }
    }
}
