using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Capacity;

/// <summary>Finds the best settings for the hardware of a scenario, and writes them as a scenario.</summary>
internal static class TunedScenario
{
    /// <summary>Runs the search.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="found">Its capacity as written.</param>
    /// <param name="settings">The service level and the fixed keys.</param>
    /// <param name="runner">Runs the simulations.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <returns>Null if the scenario sustains its planned load as written, or no settings help.</returns>
    public static async Task<BestSettings?> FindAsync(LoadedScenario scenario, ScenarioCapacity found,
        CapacitySettings settings, IProbeRunner runner, CancellationToken cancellation)
    {
        if (!found.NeedsBetterSettings)
            return null;
        var search = new SettingsSearch(runner, settings.Conditions, changes => DesignFile.Changed(scenario, changes)?.Experiment)
        {
            Fixed = settings.Fixed,
        };
        BestSettings? best = await search
            .FindAsync(scenario.Experiment, scenario.Reading.ContainerGroups, found.Knee?.Mid ?? 0, cancellation).ConfigureAwait(false);
        if (best is null)
            return null;
        double planned = scenario.Experiment.Workload.PeakRate;
        double wanted = planned > 0 ? Math.Min(planned, best.SustainedTps) : best.SustainedTps;
        double recovering = await new RestartTrial(runner, settings.Conditions).LoadAsync(best.Experiment, wanted, cancellation)
            .ConfigureAwait(false);
        double peak = TracePeak.Factor(scenario.Experiment.Workload);
        PlanTarget target = recovering > 0 ? new(recovering * peak, [.. settings.Conditions, RestartTrial.CaughtUp])
            : new(wanted * peak, settings.Conditions);
        ScenarioReading written = DesignFile.Read(scenario, best, target);
        return best with
        {
            RecoveringTps = recovering,
            Likely = await Task.Run(() => LikelyRange.Of(written.Experiment!, written.Draws!, best.SustainedTps), cancellation)
                .ConfigureAwait(false),
            ScenarioText = DesignFile.TextOfStudy(scenario, written),
        };
    }
}
