namespace Aurigraph.Checkers.Linearizability;

/// <summary>The result of a check.</summary>
/// <param name="Verdict">The verdict on the whole history.</param>
/// <param name="Violation">Why the history is not linearizable; null if it is, or if that is undecided.</param>
/// <param name="Linearizations">The proof for a linearizable history; otherwise empty. For each key, ordered by first invocation: its
/// operations in an order in which the model gives the same answers. Operations that did not take place are left out, and so are
/// pending ones that need not have.</param>
/// <param name="States">The number of states that all searches together remembered.</param>
public sealed record LinearizabilityResult(
    Verdict Verdict, Violation? Violation, IReadOnlyList<IReadOnlyList<Operation>> Linearizations, long States)
{
    /// <summary>The limit that left the question undecided; null if it is decided.</summary>
    public SearchLimit? Limit { get; init; }
}
