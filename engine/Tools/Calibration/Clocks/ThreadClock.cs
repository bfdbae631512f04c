using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Aurigraph.Calibration.Clocks;

/// <summary>CPU time of the calling thread. It does not include time in which other programs have the core. Outside Linux, it is elapsed
/// time.</summary>
internal static partial class ThreadClock
{
    private const int ThreadProcessorTime = 3;

    /// <summary>Nanoseconds from an arbitrary start. Only differences within one thread have a meaning.</summary>
    public static long Nanoseconds
    {
        get
        {
            if (!OperatingSystem.IsLinux())
                return (long)(Stopwatch.GetTimestamp() * (1e9 / Stopwatch.Frequency));
            if (ReadClock(ThreadProcessorTime, out TimeSpec time) != 0)
                throw new InvalidOperationException($"Cannot read the CPU time of the thread (error {Marshal.GetLastPInvokeError()}).");
            return ((long)time.Seconds * 1_000_000_000) + time.Nanoseconds;
        }
    }

    [LibraryImport("libc", EntryPoint = "clock_gettime", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int ReadClock(int clock, out TimeSpec time);

    [StructLayout(LayoutKind.Sequential)]
    private readonly struct TimeSpec
    {
        public readonly nint Seconds;
        public readonly nint Nanoseconds;
    }
}
