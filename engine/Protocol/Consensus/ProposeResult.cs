using Aurigraph.Units;

namespace Aurigraph.Consensus;

/// <summary>The answer to a proposal.</summary>
/// <param name="Outcome">Accepted, or the reason for the refusal.</param>
/// <param name="Term">The term of an accepted entry; otherwise this member's term.</param>
/// <param name="Index">The index of an accepted entry; otherwise 0.</param>
/// <param name="LeaderHint">The leader of the term, or <see cref="NodeId.None"/> if it is unknown.</param>
public readonly record struct ProposeResult(ProposeOutcome Outcome, Term Term, LogIndex Index, NodeId LeaderHint)
{
    /// <summary>Whether the entry is in the leader's log.</summary>
    public bool IsAccepted => Outcome == ProposeOutcome.Accepted;
}
