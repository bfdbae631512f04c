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
    /// <param name="first">Its highest sustained load, and the run that sustained it.</param>
    /// <param name="cancellation">Cancels the probe.</param>
    public static async Task<HorizonVerdict> JudgeAsync(
        IProbeRunner runner, CapacitySettings settings, ExperimentDefinition scenario, FirstKnee first, CancellationToken cancellation)
    {
        (SteadyRun judged, double highest) = (first.Run!, first.Bracket.Sustained!.Value);
        double planned = scenario.Workload.PeakRate > 0 ? Math.Min(scenario.Workload.PeakRate, highest) : highest;
        // Disks fill at the mean rate of a trace, whereas the highest run has its worst stretch.
        if (planned < highest || scenario.Workload.Trace is not null)
        {
            LoadProbe probe =
                first.TrustedPace is { } pace ? LoadProbe.Short(runner, settings.Conditions, pace) : new(runner, settings.Conditions);
            await (probe with { Sustained = run => judged = run })
                .AskAsync(TracePeak.Even(scenario), planned, settings.FirstSeed(scenario), cancellation).ConfigureAwait(false);
        }
        return Horizon.Judge(judged.Experiment, judged.Result, settings.Horizon ?? Horizon.DefaultFor(judged.Experiment));
    }
}
