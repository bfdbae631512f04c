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

    private readonly long[]?[] _pages = new long[(IndexOf(highest) >> PageBits) + 1][];

    /// <summary>Counts a value, from 0 up to the highest.</summary>
    public void Add(long value, long count)
    {
        int index = IndexOf(value);
        Page(index >> PageBits)[index & PageMask] += count;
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
    }

    /// <summary>Removes all counts.</summary>
    public void Clear() => Array.Clear(_pages);

    /// <summary>The buckets that are not empty, ascending, each with its highest value.</summary>
    public IEnumerable<(long UpTo, long Count)> Occupied()
    {
        for (int index = 0; index < _pages.Length << PageBits; index++)
        {
            if (_pages[index >> PageBits]?[index & PageMask] is > 0 and long count)
                yield return (HighestOf(index), count);
        }
    }

    /// <summary>The highest value of the bucket that holds the value of a rank.</summary>
    /// <param name="rank">From 1 up to the number of values.</param>
    public long AtRank(long rank)
    {
        for (int number = 0; ; number++)
        {
            long[] page = _pages[number] ?? [];
            for (int i = 0; i < page.Length; i++)
            {
                if ((rank -= page[i]) <= 0)
                    return HighestOf((number << PageBits) + i);
            }
        }
    }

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
