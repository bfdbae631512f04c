using Aurigraph.Units;

namespace Aurigraph.Node.Operations;

/// <summary>The result of an operation.</summary>
/// <param name="TookPlace">Whether the operation took effect; false for a compare-and-set that found another value.</param>
/// <param name="Held">The value that a read or a failed compare-and-set found. Null if the key did not exist, and for other
/// operations.</param>
public readonly record struct StoreResult(bool TookPlace, string? Held)
{
    /// <summary>A hash that is equal for equal results, in every process.</summary>
    public ulong TraceHash => StableHash.Mix(StableHash.Mix(StableHash.Empty, TookPlace ? 1L : 0L), StoreOperation.HashOf(Held));
}
