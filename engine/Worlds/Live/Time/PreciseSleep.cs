using System.Runtime.InteropServices;
using Aurigraph.Units;

namespace Aurigraph.Live.Time;

/// <summary>Sleeps until an instant of the monotonic clock, without spinning. Accurate to some tens of microseconds on Linux, and to a
/// millisecond elsewhere.</summary>
internal static partial class PreciseSleep
{
    private const int ClockMonotonic = 1;
    private const int AbsoluteTime = 1;

    /// <summary>Sleeps until the instant has come.</summary>
    public static void Until(VirtualTime instant)
    {
        while (true)
        {
            long left = instant.Nanoseconds - MonotonicClock.Instance.Now.Nanoseconds;
            if (left <= 0)
                return;
            if (!OperatingSystem.IsLinux())
            {
                Thread.Sleep((int)Math.Max(1, left / 1_000_000));
                continue;
            }
            var until = new TimeSpec { Seconds = instant.Nanoseconds / 1_000_000_000, Nanoseconds = instant.Nanoseconds % 1_000_000_000 };
            _ = Sleep(ClockMonotonic, AbsoluteTime, in until, 0); // A signal may end the sleep early; the loop then sleeps again.
        }
    }

    [LibraryImport("libc", EntryPoint = "clock_nanosleep")]
    private static partial int Sleep(int clock, int flags, in TimeSpec until, nint left);

    [StructLayout(LayoutKind.Sequential)]
    private struct TimeSpec
    {
        public long Seconds;
        public long Nanoseconds;
    }
}
