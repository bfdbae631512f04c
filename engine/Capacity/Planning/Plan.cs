using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>The cheapest way to reach a target, or the reason why it cannot be reached.</summary>
public sealed record Plan
{
    /// <summary>Whether the target can be reached.</summary>
    public required PlanOutcome Outcome { get; init; }

    /// <summary>The target.</summary>
    public required PlanTarget Target { get; init; }

    /// <summary>Ceilings of the present scenario.</summary>
    public required IReadOnlyList<Ceiling> Now { get; init; }

    /// <summary>Ceilings after the changes; the same as <see cref="Now"/> when nothing changes.</summary>
    public required IReadOnlyList<Ceiling> Planned { get; init; }

    /// <summary>The experiment after the changes.</summary>
    public required ExperimentDefinition Experiment { get; init; }

    /// <summary>The changes; empty when the target is already met or cannot be reached.</summary>
    public required IReadOnlyList<PlanChange> Changes { get; init; }

    /// <summary>Present price in euros per month, see <see cref="PriceTable"/>.</summary>
    public required double PriceNow { get; init; }

    /// <summary>Price after the changes, in euros per month.</summary>
    public required double PricePlanned { get; init; }

    /// <summary>Lower bound of finality at the target rate after the changes.</summary>
    public required LatencyFloor Floor { get; init; }

    /// <summary>Why the target cannot be reached; null when it can.</summary>
    public PlanObstacle? Obstacle { get; init; }

    /// <summary>The uncertain inputs that affect the gain of the plan most, largest effect first; empty when there are none or they were
    /// not computed.</summary>
    public IReadOnlyList<PlanGuess> RestsOn { get; init; } = [];

    /// <summary>The number of draws of the uncertain inputs in which the target is already met or can be reached. Null when no input is
    /// uncertain or the draws were not computed.</summary>
    public PlanChances? Chances { get; init; }

    /// <summary>The 90 % interval of the highest throughput after the changes, transactions per second: the lowest ceiling with the error
    /// of the model. Null if that error is unknown, nothing limits the rate, or the target cannot be reached.</summary>
    public (double Low, double High)? HighestTps { get; init; }

    /// <summary>The figures of the planned design at the target that are far outside the validated range; null if none is.</summary>
    public string? OutsideValidated { get; init; }
}

/// <summary>The result of planning.</summary>
public enum PlanOutcome
{
    /// <summary>The present scenario meets the target.</summary>
    AlreadyMet,

    /// <summary>The changes reach the target.</summary>
    Reached,

    /// <summary>No change that can be bought reaches the target with the inputs as stated. <see cref="Plan.Chances"/> tells whether this
    /// also holds for other values of the inputs.</summary>
    Forbidden,
}

/// <summary>What rules out a target.</summary>
/// <param name="Law">Name of the law, as in docs/trust/laws.md.</param>
/// <param name="Resource">The resource that the law limits, or "finality".</param>
/// <param name="Limit">The highest rate that the law allows, transactions per second; 0 for finality.</param>
/// <param name="Formula">The calculation with its numbers.</param>
public sealed record PlanObstacle(string Law, string Resource, double Limit, string Formula)
{
    /// <summary>A condition under which the target could be reached but that cannot be bought; null when none is known.</summary>
    public string? Condition { get; init; }
}
