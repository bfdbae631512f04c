using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>A follower asks the leader which index it must apply before it answers a read (thesis, section 6.4).</summary>
/// <param name="From">The follower.</param>
/// <param name="To">The leader.</param>
/// <param name="Term">The follower's term.</param>
/// <param name="Read">The follower's ID for the read.</param>
public sealed record ReadIndexRequest(NodeId From, NodeId To, Term Term, long Read)
    : ProtocolMessage(From, To, Term)
{
    private protected override string Details => $"read {Read}";

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(Fingerprint(11), Read);
}
