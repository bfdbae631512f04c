using Aurigraph.Live.Time;
using Aurigraph.Units;

namespace Aurigraph.Live.Compute;

/// <summary>Makes a job last as long as it would on a slower core. The quota of a thread cannot do that for jobs that follow each other,
/// because each may run on another thread, whose quota is still unused.</summary>
internal static class SlowedWork
{
    /// <summary>The work, followed by a sleep that brings it to <paramref name="slowdown"/> times its CPU time.</summary>
    public static Action<int, int> Of(Action<int, int> work, double slowdown) => (part, parts) =>
    {
        VirtualTime began = MonotonicClock.Instance.Now;
        long usedBefore = BusyThread.UsedNs();
        work(part, parts);
        PreciseSleep.Until(began + (new Duration(BusyThread.UsedNs() - usedBefore) * slowdown));
    };
}
