using Aurigraph.Capacity.Horizons;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Chooses the load that a study judges over its horizon: the planned one if that is sustained, otherwise the highest that
/// is.</summary>
internal static class HorizonProbe
{
    /// <summary>Judges a scenario. That takes one more probe if its planned load is below the highest.</summary>
    /// <param name="runner">Runs the probe.</param>
    /// <param name="settings">Service level and horizon.</param>
    /// <param name="scenario">The scenario.</param>
    /// <param name="highest">The run that sustained the highest load.</param>
    /// <param name="pace">How short runs can be; null for a whole probe.</param>
    /// <param name="cancellation">Cancels the probe.</param>
    public static async Task<HorizonVerdict> JudgeAsync(
        IProbeRunner runner, CapacitySettings settings, ExperimentDefinition scenario, SteadyRun highest, ShortRuns? pace,
        CancellationToken cancellation)
    {
        SteadyRun judged = highest;
        double planned = scenario.Workload.PeakRate;
        // Disks fill at the mean rate of a trace, whereas the highest run is at its peak.
        planned = Math.Min(planned, highest.Experiment.Workload.PeakRate / TracePeak.Factor(scenario.Workload));
        if (planned > 0 && planned < highest.Experiment.Workload.PeakRate)
        {
            LoadProbe probe = pace is null ? new(runner, settings.Conditions) : LoadProbe.Short(runner, settings.Conditions, pace);
            await (probe with { Sustained = run => judged = run })
                .AskAsync(TracePeak.Even(scenario), planned, settings.FirstSeed(scenario), cancellation).ConfigureAwait(false);
        }
        return Horizon.Judge(judged.Experiment, judged.Result, settings.Horizon ?? Horizon.DefaultFor(judged.Experiment));
    }
}
