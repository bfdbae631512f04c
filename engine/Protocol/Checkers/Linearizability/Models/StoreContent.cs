using System.Collections.Immutable;
using Aurigraph.Units;

namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>Values by key. Contents share their memory with those that they were made from.</summary>
public sealed class StoreContent : IEquatable<StoreContent>
{
    // The path to an entry in a balanced tree.
    private const long BytesPerChange = 1_000;

    private readonly ImmutableSortedDictionary<string, string> _values;

    // The sum of the entries' hashes.
    private readonly ulong _hash;

    private StoreContent(ImmutableSortedDictionary<string, string> values, ulong hash)
    {
        _values = values;
        _hash = hash;
    }

    /// <summary>The content without entries.</summary>
    public static StoreContent Empty { get; } = new(ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal), 0);

    /// <summary>The keys, sorted.</summary>
    public IEnumerable<string> Keys => _values.Keys;

    /// <summary>The approximate memory that the last change took, in bytes. Large contents count for more, because they take longer to
    /// compare.</summary>
    internal long Bytes => BytesPerChange + (2L * _values.Count);

    /// <summary>The value of a key; null if there is none.</summary>
    public string? this[string key] => _values.GetValueOrDefault(key);

    /// <summary>This content with another value for a key, or the same if the key has the value.</summary>
    public StoreContent With(string key, string value)
    {
        string? old = this[key];
        return old == value ? this
            : new StoreContent(_values.SetItem(key, value), unchecked(_hash + HashOf(key, value) - (old is null ? 0 : HashOf(key, old))));
    }

    /// <inheritdoc/>
    public bool Equals(StoreContent? other) => ReferenceEquals(this, other) ||
        (other is not null && _hash == other._hash && _values.Count == other._values.Count && _values.SequenceEqual(other._values));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as StoreContent);

    /// <inheritdoc/>
    public override int GetHashCode() => (int)_hash;

    private static ulong HashOf(string key, string value) => StableHash.Mix(StableHash.Of(key), StableHash.Of(value));
}
