using Aurigraph.Testbed.Systems;

namespace Aurigraph.Calibration.Clocks;

/// <summary>CPU time of the calling thread. It does not include time in which other programs have the core. Outside Linux, it is elapsed
/// time.</summary>
internal static class ThreadClock
{
    /// <summary>Nanoseconds from an arbitrary start. Only differences within one thread have a meaning.</summary>
    public static long Nanoseconds => SystemCalls.Current.ThreadNanoseconds;
}
