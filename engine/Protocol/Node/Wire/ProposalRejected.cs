using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Proposals;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Tells an origin that its proposal was rejected.</summary>
public sealed class ProposalRejected(BatchId first, ProposalRejection reason, NodeId leaderHint, Term term) : NetworkMessage
{
    /// <summary>The first rejected batch. Later batches of the same origin are rejected too.</summary>
    public BatchId First { get; } = first;

    /// <summary>The reason.</summary>
    public ProposalRejection Reason { get; } = reason;

    /// <summary>The leader, or none if the sender does not know it.</summary>
    public NodeId LeaderHint { get; } = leaderHint;

    /// <summary>The sender's term.</summary>
    public Term Term { get; } = term;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + WireFormat.Position + 17;

    /// <inheritdoc/>
    public override ulong TraceHash =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Empty, First.Sequence), (long)Reason), Term.Value);
}
