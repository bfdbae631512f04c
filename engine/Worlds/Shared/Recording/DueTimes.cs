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
    public static long Sum(ReadOnlySpan<long> times)
    {
        long sum = 0;
        foreach (long time in times)
            sum += time;
        return sum;
    }
}
