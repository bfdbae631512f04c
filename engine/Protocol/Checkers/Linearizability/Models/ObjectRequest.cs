namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>A request to a lock, set or list.</summary>
/// <param name="Function">The operation, for example <c>add</c>.</param>
/// <param name="Value">The element in EDN; null if the operation has none.</param>
public readonly record struct ObjectRequest(string Function, string? Value = null)
{
    /// <summary><c>read</c> or <c>add 3</c>.</summary>
    public override string ToString() => Value is null ? Function : $"{Function} {Value}";
}
