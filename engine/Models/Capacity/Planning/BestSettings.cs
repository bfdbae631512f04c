using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Planning;

/// <summary>The settings with which the hardware of a scenario sustains the most. Containers, signature checks and what slim nodes keep
/// stay as they are.</summary>
/// <param name="Changes">The settings that differ from the scenario; at least one.</param>
/// <param name="CeilingTps">The lowest ceiling with them, transactions per second.</param>
/// <param name="SustainedTps">Their knee, rounded down.</param>
public sealed record BestSettings(IReadOnlyList<PlanChange> Changes, double CeilingTps, double SustainedTps)
{
    /// <summary>The scenario with these settings.</summary>
    public required ExperimentDefinition Experiment { get; init; }

    /// <summary>Finality at <see cref="SustainedTps"/>.</summary>
    public required Distribution Finality { get; init; }

    /// <summary>What the <see cref="Search.DesignJudge"/> found for them; null if they were not judged.</summary>
    public ScenarioCapacity? Judged { get; init; }

    /// <summary>The load that can be recommended, transactions per second. It recovers from a restart, and leaves the margin of an order
    /// below the knee and every ceiling. It is 0 if no load recovers.</summary>
    public double RecommendedTps => Math.Min(Judged?.RecoveringTps ?? SustainedTps, WithMargin(Math.Min(SustainedTps, CeilingTps)));

    /// <summary>What the settings give up against the scenario, one clause each.</summary>
    public IReadOnlyList<string> GivesUp { get; init; } = [];

    /// <summary>If they have fewer validators than the scenario: what the best settings with all of them sustain at most by formulas,
    /// transactions per second. Otherwise null.</summary>
    public double? WithAllValidatorsTps { get; init; }

    /// <summary>Where a measurement of <see cref="SustainedTps"/> is expected; null if that was not determined.</summary>
    public LikelyRange? Likely { get; init; }

    /// <summary>The text of a scenario with these settings; null if none was written.</summary>
    public string? ScenarioText { get; init; }

    /// <summary>The round load that uses as much of a positive limit as an order may.</summary>
    internal static double WithMargin(double limitTps) => Search.SteadyLoad.RoundedDown(PlanRules.Default.UtilisationMax * limitTps);

    /// <summary>These settings, with what they give up against a scenario.</summary>
    public BestSettings ComparedWith(ExperimentDefinition scenario) =>
        this with { GivesUp = [.. GivenUp.Between(scenario, Experiment).Select(loss => loss.Text)] };
}
