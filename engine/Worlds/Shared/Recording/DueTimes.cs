using System.Numerics;
using System.Runtime.CompilerServices;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Divides the due times of a group of transactions: nanoseconds, in ascending order.</summary>
internal static class DueTimes
{
    /// <summary>How many are before an instant. Usually all or none are, which takes constant time.</summary>
    public static int Before(ReadOnlySpan<long> times, VirtualTime instant)
    {
        if (times.IsEmpty || times[^1] < instant.Nanoseconds)
            return times.Length;
        int count = 0;
        while (times[count] < instant.Nanoseconds)
            count++;
        return count;
    }

    /// <summary>Those in a window.</summary>
    public static ReadOnlySpan<long> Within(ReadOnlySpan<long> times, RunWindow window) =>
        times[Before(times, window.Start)..Before(times, window.End)];

    /// <summary>Their sum.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static long Sum(ReadOnlySpan<long> times)
    {
        Vector<long> sums = Vector<long>.Zero;
        for (; times.Length >= Vector<long>.Count; times = times[Vector<long>.Count..])
            sums += new Vector<long>(times);
        long sum = Vector.Sum(sums);
        foreach (long time in times)
            sum += time;
        return sum;
    }
}
