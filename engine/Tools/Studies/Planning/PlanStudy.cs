using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;

namespace Aurigraph.Studies.Planning;

/// <summary>Gives the designs for a scenario their uncertainty: the error of the model, the guesses that the gain depends on, and how many
/// draws of the inputs reach the target.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="target">The target to reach.</param>
/// <param name="rules">The rules; null for the default.</param>
public sealed class PlanStudy(LoadedScenario scenario, PlanTarget target, PlanRules? rules = null)
{
    /// <summary>The known errors of the model; null if none apply.</summary>
    public ErrorLedger? Ledger { get; init; } = ErrorLedger.For(scenario.Experiment);

    /// <summary>Finds the designs.</summary>
    public Planner Planner { get; } = new(scenario.Experiment, scenario.Reading.ContainerGroups, target, rules);

    private IScenarioDraws Draws => scenario.Reading.Draws!;

    /// <summary>The error of the highest throughput; null if it is unknown.</summary>
    internal ErrorFactors? Error => Ledger?.FactorsOf(LedgerMetric.Throughput);

    /// <summary>How far the ceilings of a recommendation lie above its target at least, as a share of it: as far as the limit on
    /// utilisation and the model's error ask for.</summary>
    internal double HeadroomOfOrder
    {
        get
        {
            double slowest = Error?.Quantile(Math.Clamp(1 - Planner.Rules.Confidence, 0.01, 0.99)) ?? 1;
            return Math.Max(SearchConstants.Headroom, (1 / Math.Min(slowest, Planner.Rules.UtilisationMax)) - 1);
        }
    }

    /// <summary>Finds the smallest change, with its uncertainty.</summary>
    /// <param name="headroom">Required distance of all ceilings above the target, relative to it.</param>
    public Plan Find(double headroom = 0) => Describe(Planner.Find(PlanAim.SmallestChange, headroom));

    /// <summary>Adds the uncertainty to a plan.</summary>
    /// <param name="plan">A plan of <see cref="Planner"/>.</param>
    /// <param name="withGuesses">Whether to list the guesses that the gain depends on.</param>
    public Plan Describe(Plan plan, bool withGuesses = true)
    {
        plan = plan with { OutsideValidated = Ledger?.Range?.Outside(DesignSize.Of(plan.Experiment, plan.Target.Tps)) };
        // A draw in which the nodes are faster than the model by a factor needs only that much less of the model.
        int draw = 0;
        PlanTarget OfNextDraw() => Error is { } error ? plan.Target with { Tps = plan.Target.Tps / error.OfDraw(draw++) } : plan.Target;
        ulong seed = scenario.Experiment.Seed;
        if (plan.Outcome == PlanOutcome.Forbidden)
        {
            var chances = PlanChances.Of(Draws, e => HasThoseContainers(e)
                && new Planner(e, scenario.Reading.ContainerGroups, OfNextDraw(), rules).CanReach(plan), seed);
            // A search that the deadline ended proves nothing.
            return Planner.Rules.Deadline.IsCancellationRequested ? plan : plan with { Chances = chances };
        }
        IScenarioDraws planned = plan.Changes.Count == 0 ? Draws : Read(plan).Draws!;
        return plan with
        {
            HighestTps = WithError(plan.Highest),
            DrawnTps = PlanChances.Spread(planned, e => Planner.HighestOf(e, plan.Highest), Error, seed),
            Chances = PlanChances.Of(planned, e => Planner.Meets(e, OfNextDraw(), 0), seed),
            RestsOn = withGuesses && plan.Changes.Count > 0 ? PlanGuesses.Of(Draws, planned) : [],
        };
    }

    /// <summary>Judges a design as a recommendation, by closed forms.</summary>
    internal Order Judge(Plan plan)
    {
        var assurance = Assurance.Of(plan, Read(plan).Draws!, Planner, Error);
        Plan described = plan with
        {
            OutsideValidated = Ledger?.Range?.Outside(DesignSize.Of(plan.Experiment, plan.Target.Tps)),
            HighestTps = WithError(plan.Highest),
            DrawnTps = PlanChances.Spread(assurance.Rates),
            Chances = new PlanChances(assurance.Rates.Count, assurance.Held, null),
        };
        return new Order(described, assurance, assurance.Shortfall);
    }

    /// <summary>Reads a design as a scenario.</summary>
    /// <exception cref="CapacityException">It is not a valid scenario, because another key does not suit the target or the
    /// design.</exception>
    internal ScenarioReading Read(Plan plan) => DesignFile.Read(scenario, plan) is var reading && reading.IsValid ? reading
        : throw new CapacityException(scenario.Experiment.Name, $"a design for the target is no valid scenario: {reading.Errors[0].Path}: "
            + $"{reading.Errors[0].Message}. Change that key with --set, or keep the design from changing it with --fix");

    private (double, double)? WithError(double tps) =>
        Error is { } error && double.IsFinite(tps) ? (tps * error.Low, tps * error.High) : null;

    // Plans change entries of `deployment.containers`, so draws with other containers cannot be compared.
    private bool HasThoseContainers(ExperimentDefinition drawn) =>
        drawn.Deployment.Containers.Count == scenario.Experiment.Deployment.Containers.Count;
}
