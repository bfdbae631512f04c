using Akka.Actor;
using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>An archive that only counts.</summary>
internal sealed class CountedArchive : IArchive
{
    public long Bytes { get; private set; }

    /// <summary>Whether writes never complete.</summary>
    public bool IsStalled { get; set; }

    public void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion)
    {
        Bytes += bytes;
        if (!IsStalled)
            replyTo.Tell(completion);
    }
}
