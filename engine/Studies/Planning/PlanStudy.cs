using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;

namespace Aurigraph.Studies.Planning;

/// <summary>Finds plans for a scenario and their uncertainty: the guesses that the gain depends on, or how many draws of the inputs reach
/// the target.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="target">The target to reach.</param>
public sealed class PlanStudy(LoadedScenario scenario, PlanTarget target)
{
    /// <summary>The known errors of the model; null if none apply.</summary>
    public ErrorLedger? Ledger { get; init; } = ErrorLedger.For(scenario.Experiment);

    private ExperimentDefinition Experiment => scenario.Experiment;

    private IReadOnlyList<int> Groups => scenario.Reading.ContainerGroups;

    private IScenarioDraws Draws => scenario.Reading.Draws!;

    /// <summary>Finds the cheapest plan.</summary>
    /// <param name="headroom">Required distance of all ceilings above the target, relative to it.</param>
    public Plan Find(double headroom = 0)
    {
        Plan plan = Planner.Find(Experiment, Groups, target, headroom);
        ErrorFactors? error = Ledger?.FactorsOf(LedgerMetric.Throughput);
        Ceiling? lowest = plan.Planned.FirstOrDefault(c => c.BoundsCommits && double.IsFinite(c.Tps));
        plan = plan with
        {
            HighestTps = error is null || lowest is null || plan.Outcome == PlanOutcome.Forbidden ? null
                : (lowest.Tps * error.Low, lowest.Tps * error.High),
            OutsideValidated = Ledger?.Outside(plan.Experiment, target.Tps),
        };
        // A draw in which the nodes are faster than the model by a factor needs only that much less of the model.
        int draw = 0;
        PlanTarget OfNextDraw() => error is null ? target : target with { Tps = target.Tps / error.OfDraw(draw++) };
        return plan.Outcome switch
        {
            PlanOutcome.Reached => plan with { RestsOn = PlanGuesses.Of(Draws, With(plan.Changes)) },
            PlanOutcome.AlreadyMet =>
                plan with { Chances = PlanChances.Of(Draws, e => Planner.IsMet(e, OfNextDraw(), headroom), Experiment.Seed) },
            _ => plan with
            {
                Chances = PlanChances.Of(Draws, e => HasThoseContainers(e) && Planner.CanReach(e, Groups, OfNextDraw(), headroom),
                    Experiment.Seed),
            },
        };
    }

    // Plans change entries of `deployment.containers`, so draws with other containers cannot be compared.
    private bool HasThoseContainers(ExperimentDefinition drawn) =>
        drawn.Deployment.Containers.Count == Experiment.Deployment.Containers.Count;

    private IScenarioDraws With(IReadOnlyList<PlanChange> changes)
    {
        ScenarioReading planned = ScenarioReader.Read(scenario.File, [.. scenario.Overrides, .. changes.Select(c => c.Setting)]);
        return planned.Draws ?? throw new InvalidOperationException($"The changes of a plan give an invalid scenario: {planned.Errors[0]}");
    }
}
