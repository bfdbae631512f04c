using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Claims;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Finds out what has to be switched off before a scenario reaches the rate claimed for it. Steps whose closed-form ceiling is
/// below the claim are not simulated. For the others, a run at the claimed rate decides.</summary>
public static class ClaimModeSearch
{
    /// <summary>A guess: no longer run sustains a load of which a short one commits less than this share.</summary>
    private const double ClearShortfall = 0.9;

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
            double bound = CeilingLadder.Lowest(step.Experiment)?.Tps ?? double.PositiveInfinity;
            if (bound < claimed)
            {
                steps.Add(new ClaimModeAnswer($"{step.Text} (by arithmetic, {CeilingLadder.Lowest(step.Experiment)!.Resource})", bound));
                continue;
            }
            Probe answer = await AskAsync(runner.For(ProbePurpose.Claims), settings, step.Experiment, claimed, cancellation)
                .ConfigureAwait(false);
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

    /// <summary>Each step is another design, whose limit only a long run may show. So a short run can say no, but never yes.</summary>
    private static async Task<Probe> AskAsync(
        IProbeRunner runner, CapacitySettings settings, ExperimentDefinition step, double claimed, CancellationToken cancellation)
    {
        ulong seed = settings.FirstSeed(step);
        if (!settings.IsThorough && step.Workload is { Burst: null, Trace: null, Retry: null })
        {
            var pace = ShortRuns.Of(step, 1e3 * LatencyFloor.Of(step, claimed).Finality(0.95));
            Probe brief = (await new BriefProbe(runner, settings.Conditions, pace).AskAsync(step, claimed, seed, cancellation)
                .ConfigureAwait(false)).Probe;
            if (brief.Outcome == SteadyOutcome.Overloaded && brief.CommittedTps < ClearShortfall * claimed)
                return brief;
        }
        // The question is whether the claim holds, so finality need not have settled.
        return await new LoadProbe(runner, settings.Conditions) { Slack = DesignTrial.Slack }.AskAsync(step, claimed, seed, cancellation)
            .ConfigureAwait(false);
    }
}
