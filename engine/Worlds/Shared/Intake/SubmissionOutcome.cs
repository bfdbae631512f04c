namespace Aurigraph.Worlds.Intake;

/// <summary>Result of a submission.</summary>
/// <param name="Id">ID of the transaction; null if it was rejected.</param>
/// <param name="Rejection">Why it was rejected, as in summary.json (overloaded, memory, invalid, unreachable); null if it was
/// admitted.</param>
public sealed record SubmissionOutcome(string? Id, string? Rejection)
{
    /// <summary>Whether the node already knew the transaction, and did not take it again.</summary>
    public bool IsRepeated { get; init; }
}
