using System.Text.Json.Serialization;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>A design that reaches a target, or the reason why none does.</summary>
public sealed record Plan
{
    /// <summary>Whether the target can be reached.</summary>
    public required PlanOutcome Outcome { get; init; }

    /// <summary>The target.</summary>
    public required PlanTarget Target { get; init; }

    /// <summary>What the design is best at; at least one.</summary>
    public required IReadOnlyList<PlanAim> Aims { get; init; }

    /// <summary>How far its ceilings had to lie above the target, as a share of it.</summary>
    public required double Headroom { get; init; }

    /// <summary>What it gives up against the scenario, one clause each.</summary>
    public required IReadOnlyList<string> GivesUp { get; init; }

    /// <summary>The keys whose values the search chose, whether it changed them or not. They are no longer uncertain.</summary>
    public IReadOnlyList<string> Decided { get; init; } = [];

    /// <summary>Its lowest ceiling under any loss that it must survive; null if it need not survive any.</summary>
    public Ceiling? AfterLoss { get; init; }

    /// <summary>Its simulations; null if none ran.</summary>
    public DesignTrial? Trial { get; init; }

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

    /// <summary>All that it costs at the target, with storage and traffic.</summary>
    public required Bill Bill { get; init; }

    /// <summary>Its slowest snapshot at the horizon of its bill; null if no node can receive a state.</summary>
    public SnapshotModel? Snapshot { get; init; }

    /// <summary>The figures of what it buys that are not known exactly.</summary>
    public IReadOnlyList<RangedKey> Ranges { get; init; } = [];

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

    /// <summary>The 90 % interval of the highest throughput after the changes, per second: <see cref="Highest"/> with the error
    /// of the model. Null if that error is unknown, nothing limits the rate, or the target cannot be reached.</summary>
    public (double Low, double High)? HighestTps { get; init; }

    /// <summary>The figures of the planned design at the target that are far outside the validated range; null if none is.</summary>
    public string? OutsideValidated { get; init; }

    /// <summary>The 90 % interval of the highest throughput over draws of all uncertain inputs, with the error of the model. Null if no
    /// input is uncertain or the draws were not computed.</summary>
    public (double Low, double High)? DrawnTps { get; init; }

    /// <summary>Its lowest ceiling; null if nothing limits the rate.</summary>
    public Ceiling? Limit => Planned.Count > 0 ? Planned[0] : null;

    /// <summary>Its lowest ceiling under any loss that it must survive, in transactions per second; infinite if it has none.</summary>
    public double Highest => (AfterLoss ?? Limit)?.Tps ?? double.PositiveInfinity;

    /// <summary>Its layout, or those that came closest if the target cannot be reached. Empty for the scenario. Layouts
    /// contain code and are not saved, so this is null in a plan from a cache, and no search may start from such a plan.</summary>
    [field: JsonIgnore]
    internal IReadOnlyList<DesignLayout> Layouts { get; init; } = [];

    /// <summary>The further factor for which its hardware was bought after other designs had failed; at least 1.</summary>
    internal double Growth { get; init; } = 1;
}

/// <summary>What makes one design better than another.</summary>
public enum PlanAim
{
    /// <summary>The hardware of the scenario stays, and few keys change. A tenth of the price more counts as one key, and what is given up
    /// as several.</summary>
    SmallestChange,

    /// <summary>The lowest price.</summary>
    Cheapest,

    /// <summary>The highest throughput within a budget.</summary>
    MostHeadroom,

    /// <summary>The lowest bill with a margin for what nobody knows.</summary>
    Recommended,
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
/// <param name="Law">Name of the law, as in tests/Laws/README.md.</param>
/// <param name="Resource">The resource that the law limits, or "finality".</param>
/// <param name="Limit">The highest rate that the law allows, transactions per second; 0 for finality.</param>
/// <param name="Formula">The calculation with its numbers.</param>
public sealed record PlanObstacle(string Law, string Resource, double Limit, string Formula)
{
    /// <summary>The law and the resource if no machine of a list is large enough.</summary>
    public const string Machines = "machines";

    /// <summary>The law and the resource if long calls make nodes refuse too many queries.</summary>
    public const string Queries = "queries";

    /// <summary>A condition under which the target could be reached but that cannot be bought; null when none is known.</summary>
    public string? Condition { get; init; }

    /// <summary>The argument of <c>--set</c> that states that condition; null if there is none that real nodes honour.</summary>
    public string? Setting { get; init; }

    /// <summary>Whether long calls break the limit on finality, and not the network and the disks.</summary>
    public bool IsOfCalls { get; init; }

    /// <summary>The target with a limit on finality that leaves room above its lower bound; null unless finality rules it out.</summary>
    public PlanTarget? Slower { get; init; }
}
