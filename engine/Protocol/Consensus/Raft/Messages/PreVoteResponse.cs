using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>Says whether a vote would be granted. It binds nobody (thesis, section 9.6).</summary>
/// <param name="From">The voter.</param>
/// <param name="To">The candidate.</param>
/// <param name="Term">If granted: the term asked about. If refused: the voter's own term.</param>
/// <param name="Granted">Whether the vote would be granted.</param>
/// <param name="CommitIndex">If refused: an index that the voter knows to be committed; otherwise 0. From it, a candidate that has this
/// entry learns of a configuration change that could keep it from winning.</param>
/// <param name="CommitTerm">The term of the entry at <paramref name="CommitIndex"/>.</param>
public sealed record PreVoteResponse(
    NodeId From, NodeId To, Term Term, bool Granted, LogIndex CommitIndex = default, Term CommitTerm = default)
    : ProtocolMessage(From, To, Term)
{
    private protected override string Details => Granted ? "granted" : "refused";

    /// <inheritdoc/>
    public override ulong TraceHash =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(Fingerprint(2), Granted ? 1L : 0L), CommitIndex.Value), CommitTerm.Value);
}
