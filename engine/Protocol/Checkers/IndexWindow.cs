using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>Holds one value for each of the latest log indices, in a ring that grows up to a limit.</summary>
/// <remarks>Before it grows, the window releases the indices that are no longer needed. Its size therefore follows the distance between the
/// slowest and the fastest node, not the length of the run. At the limit it releases the lowest indices.</remarks>
/// <param name="most">The maximum number of indices; a power of two.</param>
/// <param name="needed">Returns the lowest index that may still be asked for.</param>
/// <param name="released">Receives the released values in order.</param>
internal sealed class IndexWindow<T>(int most, Func<LogIndex> needed, Action<LogIndex, T>? released = null)
    where T : struct
{
    // The value of an index is at the index modulo the length, a power of two. Holds _low up to, but not including, _end.
    private T[] _ring = new T[Math.Min(most, 256)];
    private long _low = 1;
    private long _end = 1;

    /// <summary>The lowest index held.</summary>
    public LogIndex Low => new(_low);

    /// <summary>The number of indices that fit without growing.</summary>
    internal int Capacity => _ring.Length;

    /// <summary>The value of an index, which must not be below <see cref="Low"/>. It is the default value if
    /// the index was not used before.</summary>
    /// <exception cref="InvariantException">The index is below <see cref="Low"/>.</exception>
    public ref T At(LogIndex index)
    {
        if (index.Value >= _low + _ring.Length)
            MakeRoom(index.Value);
        if (index.Value < _low)
            throw new InvariantException($"Index {index} was asked for, but the lowest one held is {Low}.");
        _end = Math.Max(_end, index.Value + 1);
        return ref _ring[index.Value & (_ring.Length - 1)];
    }

    private void MakeRoom(long index)
    {
        Release(Math.Min(needed().Value, _end));
        while (index - _low >= _ring.Length / 2 && _ring.Length < most)
            Grow();
        if (index - _low >= _ring.Length)
            Release(index - (_ring.Length / 2));
    }

    private void Release(long low)
    {
        for (; _low < low; _low++)
        {
            ref T kept = ref _ring[_low & (_ring.Length - 1)];
            if (_low < _end)
                released?.Invoke(new LogIndex(_low), kept);
            kept = default;
        }
        _end = Math.Max(_end, _low);
    }

    private void Grow()
    {
        var larger = new T[_ring.Length * 2];
        for (long i = _low; i < _end; i++)
            larger[i & (larger.Length - 1)] = _ring[i & (_ring.Length - 1)];
        _ring = larger;
    }
}
