namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>A step of a transaction.</summary>
/// <param name="Function">What it does.</param>
/// <param name="Key">The key in EDN.</param>
/// <param name="Value">The value in EDN that is written, appended, or was read. Null for nil, and for a read without an answer.</param>
public readonly record struct TransactionStep(TransactionFunction Function, string Key, string? Value)
{
    /// <summary>For example <c>[:write :x 3]</c>.</summary>
    public override string ToString() => $"[:{Function.ToString().ToLowerInvariant()} {Key} {Value ?? "nil"}]";
}
