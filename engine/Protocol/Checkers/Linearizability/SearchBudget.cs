namespace Aurigraph.Checkers.Linearizability;

/// <summary>The limits of one search. A search that reaches them leaves the question undecided.</summary>
/// <remarks>A check runs one search per key. For a key that is not linearizable, it runs another search for each bisection step.</remarks>
/// <param name="StatesMax">The maximum number of configurations to remember; at least 1.</param>
/// <param name="BytesMax">The maximum memory for them in bytes; at least 1. The tables double when they are full: this briefly takes half
/// as much again, and the last doubling may exceed the limit.</param>
public sealed record SearchBudget(long StatesMax, long BytesMax)
{
    /// <summary>Two million states in about 256 MB: a few seconds.</summary>
    public static SearchBudget Default { get; } = new(2_000_000, 256_000_000);

    /// <inheritdoc cref="SearchBudget(long, long)"/>
    public long StatesMax { get; init; } = StatesMax > 0
        ? StatesMax
        : throw new ArgumentOutOfRangeException(nameof(StatesMax), StatesMax, "A search needs at least one state.");

    /// <inheritdoc cref="SearchBudget(long, long)"/>
    public long BytesMax { get; init; } = BytesMax > 0
        ? BytesMax
        : throw new ArgumentOutOfRangeException(nameof(BytesMax), BytesMax, "A search needs at least one byte.");
}
