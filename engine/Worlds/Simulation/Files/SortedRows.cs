using Aurigraph.Storage.States;

namespace Aurigraph.Simulation.Files;

/// <summary>Keys and values in memory, ordered by key. Thread-safe, because the contracts of the stores are tested with real
/// threads.</summary>
internal sealed class SortedRows : IKeyValueImage
{
    private static readonly Comparer<Row> ByKey = Comparer<Row>.Create((one, other) => one.Key.AsSpan().SequenceCompareTo(other.Key));

    private readonly Lock _lock = new();
    private readonly SortedSet<Row> _rows;

    /// <summary>Creates an empty set.</summary>
    public SortedRows() => _rows = new SortedSet<Row>(ByKey);

    private SortedRows(SortedSet<Row> rows) => _rows = new SortedSet<Row>(rows, ByKey);

    /// <summary>Returns a copy, which later changes do not reach.</summary>
    public SortedRows Copy()
    {
        lock (_lock)
            return new SortedRows(_rows);
    }

    /// <summary>Applies changes, all at once for readers.</summary>
    public void Apply(IEnumerable<RowChange> changes)
    {
        lock (_lock)
        {
            foreach ((bool isPut, byte[] key, byte[] other) in changes)
            {
                var row = new Row(key, other);
                if (!isPut)
                    _rows.ExceptWith(Between(key, other));
                else if (!_rows.Add(row) && _rows.Remove(row))
                    _rows.Add(row);
            }
        }
    }

    /// <summary>The changes that create these rows.</summary>
    public RowChange[] AsChanges()
    {
        lock (_lock)
            return [.. _rows.Select(row => new RowChange(IsPut: true, row.Key, row.Value))];
    }

    /// <inheritdoc/>
    public byte[]? Get(ReadOnlySpan<byte> key)
    {
        lock (_lock)
            return _rows.TryGetValue(new Row(key.ToArray(), []), out Row found) ? found.Value : null;
    }

    /// <inheritdoc/>
    public void Visit(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until, KeyVisitor visitor)
    {
        foreach (Row row in Between(from.ToArray(), until.ToArray()))
        {
            if (!visitor(row.Key, row.Value))
                return;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        // It holds only memory.
    }

    private Row[] Between(byte[] from, byte[] until)
    {
        (Row low, Row high) = (new Row(from, []), new Row(until, []));
        lock (_lock)
            return ByKey.Compare(low, high) >= 0 ? [] : [.. _rows.GetViewBetween(low, high).Where(row => ByKey.Compare(row, high) < 0)];
    }

    private readonly record struct Row(byte[] Key, byte[] Value);
}

/// <summary>A change of <see cref="SortedRows"/>.</summary>
/// <param name="IsPut">Whether it stores a value. Otherwise it removes a range of keys.</param>
/// <param name="Key">The key of the value, or the first key of the range.</param>
/// <param name="Other">The value, or the first key after the range.</param>
internal readonly record struct RowChange(bool IsPut, byte[] Key, byte[] Other);
