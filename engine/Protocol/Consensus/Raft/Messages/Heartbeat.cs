using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>The leader shows that it is alive and announces commits. Small, and free to overtake appends.</summary>
/// <param name="From">The leader.</param>
/// <param name="To">The follower.</param>
/// <param name="Term">The leader's term.</param>
/// <param name="Commit">The leader's commit index, but at most the index up to which the follower is known to match. The follower therefore
/// never commits an entry that the leader lacks.</param>
/// <param name="Round">The latest round of heartbeats in this term; 0 before the first. A response to it shows that the follower still
/// followed this leader after the round began (thesis, section 6.4).</param>
public sealed record Heartbeat(NodeId From, NodeId To, Term Term, LogIndex Commit, long Round = 0)
    : ProtocolMessage(From, To, Term)
{
    private protected override string Details => $"commit {Commit}";

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(Fingerprint(7), Commit.Value), Round);
}
