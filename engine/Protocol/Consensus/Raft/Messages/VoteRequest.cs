using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>Asks for a vote (Raft paper, figure 2, RequestVote).</summary>
/// <param name="From">The candidate.</param>
/// <param name="To">The voter.</param>
/// <param name="Term">The candidate's term.</param>
/// <param name="LastIndex">The index of the candidate's last entry.</param>
/// <param name="LastTerm">The term of the candidate's last entry.</param>
/// <param name="IsTransfer">Whether the leader asked the candidate to run. Voters then consider it even while they hear
/// the leader (thesis, section 4.2.3).</param>
public sealed record VoteRequest(NodeId From, NodeId To, Term Term, LogIndex LastIndex, Term LastTerm, bool IsTransfer = false)
    : ProtocolMessage(From, To, Term)
{
    /// <inheritdoc/>
    public override bool AsksForVote => true;

    private protected override string Details => $"log ends in {LastTerm}/{LastIndex}";

    /// <inheritdoc/>
    public override ulong TraceHash =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(Fingerprint(3), LastIndex.Value), LastTerm.Value), IsTransfer ? 1L : 0L);
}
