using Aurigraph.Units;

namespace Aurigraph.Node.Readiness;

/// <summary>Where a node stands in consensus and in the log.</summary>
/// <param name="Term">The latest term that it knows.</param>
/// <param name="Leader">The leader of that term; none if it knows none.</param>
/// <param name="Commit">The last index that it knows to be committed.</param>
/// <param name="CommitTerm">On a validator, the term of the last entry that it has committed since its start.</param>
/// <param name="Applied">The last index that it has applied.</param>
/// <param name="Obstacle">Why a validator does not vote; null if it does, and on other nodes.</param>
/// <param name="Elections">How many leaders it has followed since its start.</param>
public readonly record struct NodePosition(
    Term Term, NodeId Leader, LogIndex Commit, Term CommitTerm, LogIndex Applied, string? Obstacle, long Elections = 0);
