using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>Transactions without an outcome when the measurement ended.</summary>
/// <param name="AtLeast">The shortest time that any of them has waited; not negative.</param>
/// <param name="Count">Number of transactions; at least 1.</param>
public readonly record struct Waiting(Duration AtLeast, long Count);
