using Akka.Actor;
using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>An archive that only counts.</summary>
internal sealed class CountedArchive : IArchive
{
    public long Bytes { get; private set; }

    public void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion)
    {
        Bytes += bytes;
        replyTo.Tell(completion);
    }
}
