using Akka.Actor;
using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>The store in which a slim node archives the committed stream.</summary>
public interface IArchive
{
    /// <summary>The last entry before the first gap of a modelled archive, whose gaps nobody fills. Null for one with
    /// <see cref="IArchiveContent"/>.</summary>
    LogIndex? WholeUpTo => null;

    /// <summary>Stores the batches and operations among entries of the stream. Sends <paramref name="completion"/> once they are
    /// durable.</summary>
    /// <param name="entries">The entries, with their bodies if bodies are materialised and the node receives them.</param>
    /// <param name="bytes">Number of bytes to store.</param>
    /// <param name="replyTo">Receives the completion.</param>
    /// <param name="completion">The message to send.</param>
    void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion);
}
