using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>The answer to a request for a vote (Raft paper, figure 2, RequestVote). A grant is sent only once it is durable.</summary>
/// <param name="From">The voter.</param>
/// <param name="To">The candidate.</param>
/// <param name="Term">The voter's term.</param>
/// <param name="Granted">Whether the candidate gets the vote.</param>
/// <param name="CommitIndex">If refused: an index that the voter knows to be committed; otherwise 0. From it, a candidate that has this
/// entry learns of a configuration change that could keep it from winning.</param>
/// <param name="CommitTerm">The term of the entry at <paramref name="CommitIndex"/>.</param>
public sealed record VoteResponse(
    NodeId From, NodeId To, Term Term, bool Granted, LogIndex CommitIndex = default, Term CommitTerm = default)
    : ProtocolMessage(From, To, Term)
{
    /// <inheritdoc/>
    public override bool GrantsVote => Granted;

    private protected override string Details => Granted ? "granted" : "refused";

    /// <inheritdoc/>
    public override ulong TraceHash =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(Fingerprint(4), Granted ? 1L : 0L), CommitIndex.Value), CommitTerm.Value);
}
