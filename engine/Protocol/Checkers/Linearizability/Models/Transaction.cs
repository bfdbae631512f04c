using Aurigraph.Units;

namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>Steps on several keys that take effect together. The answer to a transaction is the transaction with the values that it
/// read.</summary>
/// <param name="Steps">The steps, in order.</param>
public readonly record struct Transaction(IReadOnlyList<TransactionStep> Steps)
{
    /// <summary>Whether both have the same steps.</summary>
    public bool Equals(Transaction other) => Steps.SequenceEqual(other.Steps);

    /// <inheritdoc/>
    public override int GetHashCode() => (int)Steps.Aggregate(
        StableHash.Empty, (hash, step) => StableHash.Mix(StableHash.Mix(hash, StableHash.Of(step.Key)), StableHash.Of(step.Value ?? "")));

    /// <summary>For example <c>[[:read :x 0] [:write :y 3]]</c>.</summary>
    public override string ToString() => $"[{string.Join(' ', Steps)}]";
}
