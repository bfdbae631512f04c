using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Claims;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Finds out what has to be switched off before a scenario reaches the rate claimed for it. Each step gets its lowest
/// ceiling. If that allows the claim, a thorough study lets a run at the claimed rate decide.</summary>
public static class ClaimModeSearch
{
    /// <summary>Returns the steps up to the first one that reaches the claim.</summary>
    /// <param name="runner">Runs the probes.</param>
    /// <param name="settings">The service level.</param>
    /// <param name="scenario">The capacity of the unchanged scenario.</param>
    /// <param name="claimed">Claimed transactions per second, positive.</param>
    /// <param name="log">Records every probe.</param>
    /// <param name="cancellation">Cancels the search.</param>
    public static async Task<IReadOnlyList<ClaimModeAnswer>> FindAsync(
        IProbeRunner runner, CapacitySettings settings, ScenarioCapacity scenario, double claimed, ProbeLog log,
        CancellationToken cancellation)
    {
        List<ClaimModeAnswer> steps = [];
        foreach (ClaimModeStep step in ClaimMode.Ladder(scenario.Experiment))
        {
            if (steps.Count == 0)
            {
                steps.Add(new ClaimModeAnswer($"{step.Text} (simulated)", scenario.Knee?.Mid));
                if (scenario.Knee?.Mid >= claimed)
                    break;
                continue;
            }
            if (CeilingLadder.Lowest(step.Experiment) is { } lowest && lowest.Tps < claimed)
            {
                steps.Add(new ClaimModeAnswer($"{step.Text} (by arithmetic, {lowest.Resource})", lowest.Tps));
                continue;
            }
            if (!settings.IsThorough)
                return [.. steps, new ClaimModeAnswer($"{step.Text} (no ceiling rules the claim out; not simulated)", null)];
            Probe answer = await new Trial(runner.For(ProbePurpose.Claims), settings.Conditions)
                .AskAsync(step.Experiment, claimed, settings.FirstSeed(step.Experiment), cancellation).ConfigureAwait(false);
            log.Add(step.Experiment, answer);
            steps.Add(answer.IsSustained
                ? new ClaimModeAnswer($"{step.Text} (sustained in a run at the claimed rate)", claimed)
                : new ClaimModeAnswer($"{step.Text} (not sustained in a run at the claimed rate: {answer.Reason})",
                    answer.CommittedTps < claimed ? answer.CommittedTps : null));
            if (answer.IsSustained)
                break;
        }
        return steps;
    }
}
