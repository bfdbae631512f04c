using System.Numerics;

namespace Aurigraph.Measurement;

/// <summary>Counts nanoseconds in the buckets of HdrHistogram (G. Tene) with three significant digits: 1,024 for each power of two. Pages
/// of buckets exist only where something was counted, so each of thousands of nodes can have a histogram.</summary>
/// <param name="highest">The highest value to count.</param>
internal sealed class LatencyBuckets(long highest)
{
    private const int OctaveBits = 10;
    private const int PageBits = 8;
    private const int PageMask = (1 << PageBits) - 1;
    private const int ListedMax = 4_096;

    private readonly long[]?[] _pages = new long[(IndexOf(highest) >> PageBits) + 1][];

    // The buckets of single values that are not counted in the pages yet. A few thousand values take less memory here, and counting
    // them together lets their cache misses overlap. Reading changes nothing.
    private ushort[] _listed = [];
    private int _listedCount;

    /// <summary>Counts a value, from 0 up to the highest.</summary>
    public void Add(long value, long count)
    {
        if (count != 1)
        {
            Bucket(IndexOf(value)) += count;
            return;
        }
        if (_listedCount == _listed.Length)
            MakeRoom();
        _listed[_listedCount++] = (ushort)IndexOf(value);
    }

    /// <summary>The lowest value that shares a bucket with this one.</summary>
    public static long LowestWith(long value) => value & (-1L << BitOperations.Log2((ulong)value >> OctaveBits));

    /// <summary>Adds all counts of buckets with the same range.</summary>
    public void Add(LatencyBuckets other)
    {
        for (int number = 0; number < _pages.Length; number++)
        {
            if (other._pages[number] is not { } counts)
                continue;
            long[] page = Page(number);
            for (int i = 0; i < page.Length; i++)
                page[i] += counts[i];
        }
        Count(other.Listed);
    }

    /// <summary>Removes all counts.</summary>
    public void Clear()
    {
        Array.Clear(_pages);
        _listedCount = 0;
    }

    /// <summary>The buckets that are not empty, ascending, each with its highest value.</summary>
    public IEnumerable<(long UpTo, long Count)> Occupied()
    {
        var all = new LatencyBuckets(highest);
        all.Add(this);
        for (int index = 0; index < _pages.Length << PageBits; index++)
        {
            if (all._pages[index >> PageBits]?[index & PageMask] is > 0 and long count)
                yield return (HighestOf(index), count);
        }
    }

    /// <summary>The highest value of the bucket that holds the value of a rank.</summary>
    /// <param name="rank">From 1 up to the number of values.</param>
    public long AtRank(long rank)
    {
        Span<long> counts = stackalloc long[1 << PageBits];
        foreach (ushort index in Listed)
            counts[index >> PageBits]++;
        for (int i = 0; i < _pages.Length; i++)
            counts[i] += _pages[i]?.Sum() ?? 0;
        int number = PlaceOf(counts, ref rank);

        counts.Clear();
        _pages[number].CopyTo(counts);
        foreach (ushort index in Listed)
            counts[index & PageMask] += index >> PageBits == number ? 1 : 0;
        return HighestOf((number << PageBits) + PlaceOf(counts, ref rank));
    }

    private ReadOnlySpan<ushort> Listed => _listed.AsSpan(0, _listedCount);

    /// <summary>Finds the count that holds a rank, and leaves the rank within that count.</summary>
    private static int PlaceOf(ReadOnlySpan<long> counts, ref long rank)
    {
        int place = 0;
        while (rank > counts[place])
            rank -= counts[place++];
        return place;
    }

    private void MakeRoom()
    {
        if (_listed.Length < ListedMax)
        {
            Array.Resize(ref _listed, Math.Max(64, _listed.Length * 4));
            return;
        }
        Count(Listed);
        _listedCount = 0;
    }

    private void Count(ReadOnlySpan<ushort> indices)
    {
        foreach (ushort index in indices)
            Bucket(index)++;
    }

    private ref long Bucket(int index) => ref Page(index >> PageBits)[index & PageMask];

    private long[] Page(int number) => _pages[number] ??= new long[1 << PageBits];

    private static int IndexOf(long value)
    {
        int shift = BitOperations.Log2((ulong)value >> OctaveBits);
        return (shift << OctaveBits) + (int)(value >> shift);
    }

    private static long HighestOf(int index)
    {
        int shift = Math.Max(0, (index >> OctaveBits) - 1);
        return ((index - (shift << OctaveBits) + 1L) << shift) - 1;
    }
}
