using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Horizons;

/// <summary>The load that records and archives grow with. Cores and disks must be fast enough for the peak, but fill at the mean. Pure.
/// <para>Studies replace the stages and the trace of a scenario by a steady load, so they first state what those have shown as
/// <see cref="Workload.MeanShare"/>.</para></summary>
public static class MeanLoad
{
    private const double SecondsPerDay = 86_400;

    /// <summary>The mean load as a share of <see cref="TracePeak.Rate"/>: above 0 and at most 1.</summary>
    public static double Share(ExperimentDefinition scenario) =>
        scenario.Workload.MeanShare ?? (ShareOfStages(scenario) / TracePeak.Factor(scenario.Workload));

    /// <summary>The override that states that share; none for a load that is always at its peak.</summary>
    public static string[] Setting(ExperimentDefinition scenario) => Share(scenario) is < 1 and double share
        ? [FormattableString.Invariant($"workload.meanShare={Math.Max(1e-6, 100 * share):0.######}%")] : [];

    /// <summary>Lets a steady load that stands for a scenario have at most that scenario's mean rate.</summary>
    /// <param name="steady">The experiment with the steady load.</param>
    /// <param name="tps">The rate of that load, in transactions per second.</param>
    /// <param name="scenario">The scenario.</param>
    public static ExperimentDefinition For(ExperimentDefinition steady, double tps, ExperimentDefinition scenario)
    {
        double mean = Share(scenario) * TracePeak.Rate(scenario.Workload);
        return steady with { Workload = steady.Workload with { MeanShare = mean > 0 && mean < 0.999 * tps ? mean / tps : null } };
    }

    /// <summary>The seconds at the peak that bring as many transactions as the busiest span of some length. The load repeats every day,
    /// and any part of a day may be at the peak. Only a stated <see cref="Workload.MeanShare"/> counts.</summary>
    internal static double SecondsAtPeak(Workload workload, double seconds) => workload.MeanShare is not { } share ? seconds
        : (Math.Floor(seconds / SecondsPerDay) * share * SecondsPerDay) + Math.Min(seconds % SecondsPerDay, share * SecondsPerDay);

    /// <summary>Stages that end at their highest rate describe the way up to a load that stays. Others describe a peak that passes. The
    /// warm-up, and silence before and after the load, belong to the test and not to the day.</summary>
    private static double ShareOfStages(ExperimentDefinition scenario)
    {
        Workload load = scenario.Workload;
        if (load.Stages.Where(s => s.From.PerSecond + s.To.PerSecond > 0).ToList() is not [var first, ..] loaded
            || loaded[^1].To.PerSecond >= load.PeakRate)
            return 1;
        (Duration from, Duration until) = (Duration.Max(first.Start, scenario.Warmup), Duration.Min(loaded[^1].End, scenario.LoadTime));
        return until > from ? Math.Min(1, load.MeanRate(from, until) / load.PeakRate) : 1;
    }
}
