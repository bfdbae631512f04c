using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>The leader asks an up-to-date voter to start an election at once, to transfer
/// leadership to it (thesis, section 3.10).</summary>
/// <param name="From">The leader.</param>
/// <param name="To">The voter that is to lead.</param>
/// <param name="Term">The leader's term.</param>
public sealed record TimeoutNow(NodeId From, NodeId To, Term Term)
    : ProtocolMessage(From, To, Term)
{
    /// <inheritdoc/>
    public override ulong TraceHash => Fingerprint(10);
}
