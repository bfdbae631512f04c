using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;

namespace Aurigraph.Studies.Capacity;

/// <summary>Saves the finished searches of a study in the cache of its simulations. Their calculations take almost as long as the
/// simulations, and each further question would otherwise repeat them. A reused part reports its original effort, so that the report does
/// not change.</summary>
/// <param name="jobs">Has the cache, if there is one.</param>
/// <param name="tally">Counts the probes.</param>
/// <param name="settings">The settings of the study.</param>
internal sealed class SavedParts(IJobRunner jobs, ProbeCounter tally, CapacitySettings settings)
{
    /// <summary>Returns a part of the study from the cache, or else finds it.</summary>
    /// <param name="name">Names the part, and all that it depends on beside the scenario and the settings.</param>
    /// <param name="scenario">The scenario that it is about.</param>
    /// <param name="isOwn">Tells its probes from others of that scenario that run at the same time.</param>
    /// <param name="find">Finds it.</param>
    public async Task<T> OfAsync<T>(string name, LoadedScenario scenario, Func<ProbePurpose, bool> isOwn, Func<Task<T>> find)
    {
        var input = new Input(name, scenario.File, scenario.Overrides, scenario.Reading.OwnYaml, scenario.Reading.ResolvedYaml,
            scenario.Experiment, settings with { PlansHardware = true });
        bool isReused = true;
        Part<T> part = await jobs.KeepAsync(input, async () =>
        {
            isReused = false;
            int before = tally.Costs.Count;
            T found = await find().ConfigureAwait(false);
            return new Part<T>(found, [.. tally.Costs.Skip(before).Where(c => c.Scenario == scenario.Experiment.Name && isOwn(c.Purpose))]);
        }).ConfigureAwait(false);
        if (isReused)
            tally.Reused(part.Costs);
        return part.Found;
    }

    private sealed record Input(string Name, string File, IReadOnlyList<string> Overrides, string OwnYaml, string ResolvedYaml,
        ExperimentDefinition Experiment, CapacitySettings Settings);

    private sealed record Part<T>(T Found, IReadOnlyList<ProbeCost> Costs);
}
