using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>A node asks how far the log is committed, to learn whether it is ready. Only a leader that hears from a quorum answers.
/// It is sent only to peers whose handshake says that they know it.</summary>
public sealed class CommitQuery(VirtualTime askedAt, bool servesClients) : NetworkMessage
{
    /// <summary>When it was sent, by the sender's clock.</summary>
    public VirtualTime AskedAt { get; } = askedAt;

    /// <summary>Whether the sender admits transactions and keeps up with the log.</summary>
    public bool ServesClients { get; } = servesClients;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 9;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Empty, AskedAt.Nanoseconds);
}
