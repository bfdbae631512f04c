using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Fits the window of a run to a load in bursts, or to the <see cref="WorstStretch"/> of a trace. Otherwise the rise and fall of
/// such a load would look like a growing backlog, or the window would miss its peak.</summary>
public static class LoadPeriods
{
    /// <summary>Extends a window to whole periods; an even load has none.</summary>
    public static Duration Whole(Workload load, Duration window) =>
        Of(load) is { } period ? period * (long)Math.Ceiling(window.Seconds / period.Seconds) : window;

    /// <summary>The time after which a probe's load repeats; null if it is even.</summary>
    internal static Duration? Of(Workload load) => load.Burst is { } burst ? burst.On + burst.Off : WorstStretch.Of(load).Period;

    /// <summary>How much later a window should start, so that a burst comes early in each of its periods and has time to drain.</summary>
    internal static Duration Delay(Workload load, Duration windowStart)
    {
        if (load.Burst is not { } burst)
            return Duration.Zero;
        long period = (burst.On + burst.Off).Nanoseconds, wanted = period - (burst.Off.Nanoseconds / 3);
        return new Duration((wanted + period - (windowStart.Nanoseconds % period)) % period);
    }
}
