using System.Runtime.InteropServices;
using Aurigraph.Live.Time;
using Aurigraph.Units;

namespace Aurigraph.Live.Compute;

/// <summary>Uses up CPU time in place of a contract. On Linux it reads the thread's own CPU clock, so time without a core does not count.
/// Other systems use the wall clock.</summary>
internal static partial class BusyThread
{
    private const int ThreadCpuClock = 3;

    /// <summary>Reading that clock is a system call, so shorter contracts are added up and spent together.</summary>
    private const long SpentNsMin = 20_000;

    // Negative after the thread has spent too much, so that the mean is right.
    [ThreadStatic]
    private static long _owedNs;

    /// <summary>Keeps the calling thread busy for a time, on average.</summary>
    public static void Spend(Duration cpu)
    {
        _owedNs += cpu.Nanoseconds;
        if (_owedNs < SpentNsMin)
            return;
        long until = UsedNs() + _owedNs;
        for (; _owedNs > 0; _owedNs = until - UsedNs())
        {
            VirtualTime soonest = MonotonicClock.Instance.Now + new Duration(_owedNs);
            while (MonotonicClock.Instance.Now < soonest)
                continue;
        }
    }

    /// <summary>The CPU time that the calling thread has used, in nanoseconds.</summary>
    public static long UsedNs()
    {
        Span<long> time = stackalloc long[2];
        return OperatingSystem.IsLinux() && ReadClock(ThreadCpuClock, time) == 0
            ? (time[0] * 1_000_000_000) + time[1] : MonotonicClock.Instance.Now.Nanoseconds;
    }

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int ReadClock(int clock, Span<long> secondsAndNanoseconds);
}
