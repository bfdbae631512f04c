using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Counts the transactions that are neither final nor rejected by the time they were due, including those lost with their business
/// node. Of all but the latest slices it keeps only those with such transactions, so memory does not grow with the run.</summary>
public sealed class OutstandingSeries
{
    /// <summary>Length of a slice.</summary>
    public static readonly Duration Slice = Duration.FromMilliseconds(10);

    private const int RecentMin = 4_096;

    // The counts of the slices from _first on, and those before it that are not 0.
    private readonly List<long> _recent = [];
    private readonly SortedDictionary<long, long> _old = [];
    private long _first;
    private (long[] Slices, long[] Counts)? _balanced;

    /// <summary>Transactions are due. Takes their due times in nanoseconds, in ascending order.</summary>
    public void Due(ReadOnlySpan<long> scheduled) => Add(scheduled, 1);

    /// <summary>Transactions became final or were rejected. Takes their due times.</summary>
    public void Settled(ReadOnlySpan<long> scheduled) => Add(scheduled, -1);

    /// <summary>Returns the outstanding transactions due in [<paramref name="from"/>, <paramref name="to"/>), by slice, with the minimum
    /// time they have waited at <paramref name="end"/>, longest first.</summary>
    public IReadOnlyList<Waiting> Within(VirtualTime from, VirtualTime to, VirtualTime end)
    {
        (long[] slices, long[] counts) = _balanced ??= Balance();
        int found = Array.BinarySearch(slices, FirstFrom(from));
        List<Waiting> waiting = [];
        for (int i = found >= 0 ? found : ~found; i < slices.Length && slices[i] * Slice.Nanoseconds < to.Nanoseconds; i++)
            AddTo(waiting, slices[i], counts[i], end);
        return waiting;
    }

    /// <summary>As <see cref="Within"/> for at most the last 40 s, while a simulation goes on. Takes a time that does not depend on the
    /// length of the run.</summary>
    public IReadOnlyList<Waiting> WithinSoFar(VirtualTime from, VirtualTime to, VirtualTime now)
    {
        List<Waiting> waiting = [];
        for (long i = Math.Max(_first, FirstFrom(from)); i < _first + _recent.Count && i * Slice.Nanoseconds < to.Nanoseconds; i++)
            AddTo(waiting, i, _recent[(int)(i - _first)], now);
        return waiting;
    }

    private static long FirstFrom(VirtualTime time) => (time.Nanoseconds + Slice.Nanoseconds - 1) / Slice.Nanoseconds;

    private static void AddTo(List<Waiting> waiting, long slice, long count, VirtualTime end)
    {
        if (count > 0)
            waiting.Add(new Waiting(new Duration(Math.Max(0, end.Nanoseconds - ((slice + 1) * Slice.Nanoseconds))), count));
    }

    // A live run records when a transaction was rejected, not when it was due. If a slice has more outcomes than due transactions, subtract
    // the excess from earlier slices.
    private (long[] Slices, long[] Counts) Balance()
    {
        long[] counts = [.. _old.Values, .. _recent];
        long owed = 0;
        for (int i = counts.Length - 1; i >= 0; i--)
        {
            long left = counts[i] + owed;
            counts[i] = Math.Max(0, left);
            owed = Math.Min(0, left);
        }
        return ([.. _old.Keys, .. Enumerable.Range(0, _recent.Count).Select(i => _first + i)], counts);
    }

    private void Add(ReadOnlySpan<long> scheduled, long sign)
    {
        while (!scheduled.IsEmpty)
        {
            var sliceEnd = new VirtualTime(((scheduled[0] / Slice.Nanoseconds) + 1) * Slice.Nanoseconds);
            int count = DueTimes.Before(scheduled, sliceEnd);
            At(scheduled[0], sign * count);
            scheduled = scheduled[count..];
        }
    }

    private void At(long nanoseconds, long change)
    {
        long slice = nanoseconds / Slice.Nanoseconds;
        while (_first + _recent.Count <= slice)
        {
            _recent.Add(0);
            if (_recent.Count == 2 * RecentMin)
                Age();
        }
        if (slice >= _first)
            _recent[(int)(slice - _first)] += change;
        else if ((_old[slice] = _old.GetValueOrDefault(slice) + change) == 0)
            _old.Remove(slice);
        _balanced = null;
    }

    private void Age()
    {
        for (int i = 0; i < RecentMin; i++)
        {
            if (_recent[i] != 0)
                _old[_first + i] = _recent[i];
        }
        _recent.RemoveRange(0, RecentMin);
        _first += RecentMin;
    }
}
