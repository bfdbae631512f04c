using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Fits the window of a run to a load in bursts, or to the <see cref="WorstStretch"/> of a trace. Otherwise the rise and fall of
/// such a load would look like a growing backlog, or the window would miss its peak.</summary>
public static class LoadPeriods
{
    /// <summary>A guess: within this time, checkpoints meet nearly every part of a period.</summary>
    private static readonly Duration CycleMax = Duration.FromSeconds(60);

    /// <summary>A period up to this long is run twice, which shows whether the first has left a backlog.</summary>
    private static readonly Duration RepeatedMax = Duration.FromSeconds(15);

    /// <summary>Extends a window to whole periods; an even load has none.</summary>
    public static Duration Whole(Workload load, Duration window) => Of(load) is { } period ? RoundedUp(window, period) : window;

    /// <summary>Extends a window to whole cycles, and to two periods if those are short.</summary>
    internal static Duration WholeCycles(ExperimentDefinition design, Duration window) => Of(design.Workload) is not { } period ? window
        : RoundedUp(period <= RepeatedMax ? Duration.Max(window, period * 2L) : window, Cycle(design, period));

    /// <summary>The time after which a periodic load and the whole checkpoints repeat together. A checkpoint delays far more transactions
    /// if it meets a peak, so a window must hold such meetings as often as a long run does. Records bring checkpoints forward, so then the
    /// two drift past each other and never repeat.</summary>
    internal static Duration Cycle(ExperimentDefinition design, Duration period)
    {
        if (design.Storage is not { WritesWholeCheckpoints: true, CheckpointInterval: { } interval })
            return period;
        bool drifts = design.RecordLimits().HasRecords;
        Duration cycle = period;
        while ((drifts || cycle.Nanoseconds % interval.Nanoseconds != 0) && cycle + period <= CycleMax)
            cycle += period;
        return cycle;
    }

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

    private static Duration RoundedUp(Duration window, Duration unit) => unit * (long)Math.Ceiling(window.Seconds / unit.Seconds);
}
