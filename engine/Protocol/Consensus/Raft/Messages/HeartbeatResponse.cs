using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>A follower's response to a heartbeat.</summary>
/// <param name="From">The follower.</param>
/// <param name="To">The leader.</param>
/// <param name="Term">The follower's term.</param>
/// <param name="Round">The round of the heartbeat.</param>
public sealed record HeartbeatResponse(NodeId From, NodeId To, Term Term, long Round = 0)
    : ProtocolMessage(From, To, Term)
{
    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(Fingerprint(8), Round);
}
