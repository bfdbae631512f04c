using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>Asks whether a vote would be granted. A member that cannot win thus does not disturb the others with a
/// higher term (thesis, section 9.6).</summary>
/// <param name="From">The candidate.</param>
/// <param name="To">The voter.</param>
/// <param name="Term">The term that the candidate would run in: one above its own.</param>
/// <param name="LastIndex">The index of the candidate's last entry.</param>
/// <param name="LastTerm">The term of the candidate's last entry.</param>
public sealed record PreVoteRequest(NodeId From, NodeId To, Term Term, LogIndex LastIndex, Term LastTerm)
    : ProtocolMessage(From, To, Term)
{
    private protected override string Details => $"log ends in {LastTerm}/{LastIndex}";

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(Fingerprint(1), LastIndex.Value), LastTerm.Value);
}
