using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>Remembers which numbers of an <see cref="AccountBook"/> have changed since the last checkpoint, as long as they are few. Not
/// thread-safe.</summary>
/// <param name="countMax">The most numbers that it remembers; positive.</param>
internal sealed class ChangedWords(int countMax)
{
    [KeptAtRest]
    private readonly HashSet<int> _places = [];

    /// <summary>Whether it knows all changes.</summary>
    public bool IsComplete => _places.Count <= countMax;

    /// <summary>Notes a change of the number at a place among the <see cref="AccountSettings.Words"/>.</summary>
    public void Add(long place)
    {
        if (IsComplete)
            _places.Add((int)place);
    }

    /// <summary>Returns the changed numbers with their current values. Only while <see cref="IsComplete"/>.</summary>
    public AccountAmendment With(ReadOnlySpan<long> words)
    {
        (int[] places, long[] values) = ([.. _places.Order()], new long[_places.Count]);
        for (int i = 0; i < places.Length; i++)
            values[i] = words[places[i]];
        return new AccountAmendment(places, values);
    }

    /// <summary>A checkpoint has all changes so far.</summary>
    public void Clear() => _places.Clear();
}
