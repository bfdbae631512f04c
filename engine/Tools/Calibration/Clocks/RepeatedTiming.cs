using System.Diagnostics;

namespace Aurigraph.Calibration.Clocks;

/// <summary>Measures the time of short work by repeating it.</summary>
internal static class RepeatedTiming
{
    private const long SliceNs = 8_000_000;
    private const int Parts = 5;

    /// <summary>CPU time of one run of the work, nanoseconds. Repeats the work for about 8 ms in five parts and returns the second best of
    /// them, so that a disturbance in one part does not matter.</summary>
    /// <param name="work">The work to repeat.</param>
    /// <param name="sliceNs">CPU time to spend at least, nanoseconds.</param>
    public static double ProcessorTime(Action work, long sliceNs = SliceNs)
    {
        Span<double> parts = stackalloc double[Parts];
        for (int i = 0; i < Parts; i++)
            parts[i] = Part(work, sliceNs / Parts);
        return SecondBest(parts);
    }

    /// <summary>The second smallest of several times. Sorts them.</summary>
    public static double SecondBest(Span<double> times)
    {
        times.Sort();
        return times[1];
    }

    /// <summary>Elapsed time of one run of the work, nanoseconds.</summary>
    public static double ElapsedTime(Action work)
    {
        long start = Stopwatch.GetTimestamp();
        work();
        return Stopwatch.GetElapsedTime(start).TotalNanoseconds;
    }

    private static double Part(Action work, long ns)
    {
        long start = ThreadClock.Nanoseconds;
        long runs = 0;
        long spent;
        do
        {
            work();
            runs++;
            spent = ThreadClock.Nanoseconds - start;
        }
        while (spent < ns);
        return (double)spent / runs;
    }
}
