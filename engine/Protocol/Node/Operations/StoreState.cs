using System.Collections.Immutable;

namespace Aurigraph.Node.Operations;

/// <summary>The content of the key-value store at one log index, as part of checkpoints and snapshots. Immutable.</summary>
/// <param name="Values">The value of each existing key.</param>
/// <param name="Clients">The last applied operation of each client, with its result, to detect retries.</param>
public sealed record StoreState(ImmutableSortedDictionary<string, string> Values, ImmutableSortedDictionary<int, AppliedOperation> Clients)
{
    /// <summary>An empty store without clients.</summary>
    public static StoreState Empty { get; } = new(
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal), ImmutableSortedDictionary<int, AppliedOperation>.Empty);
}

/// <summary>An applied operation.</summary>
/// <param name="Number">Its number.</param>
/// <param name="Result">Its result.</param>
public readonly record struct AppliedOperation(long Number, StoreResult Result);
