namespace Aurigraph.Checkers.Linearizability;

/// <summary>Numbers values in order of first use, so that equal values share a number and are cheap to compare.</summary>
internal sealed class StateTable<TValue>(Func<TValue, long> bytesOf)
    where TValue : notnull
{
    private const long BytesPerEntry = 48;

    // The position of each value in _values.
    private readonly Dictionary<TValue, int> _numbers = [];

    // Each value once, at its number.
    private readonly List<TValue> _values = [];

    /// <summary>The approximate memory used, in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>The value with a number.</summary>
    public TValue this[int number] => _values[number];

    /// <summary>The number of a value. A new value gets the next number.</summary>
    public int NumberOf(TValue value)
    {
        if (_numbers.TryGetValue(value, out int number))
            return number;
        number = _values.Count;
        _numbers.Add(value, number);
        _values.Add(value);
        Bytes += BytesPerEntry + bytesOf(value);
        return number;
    }
}
