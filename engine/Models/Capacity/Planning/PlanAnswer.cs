using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>What a search for designs found.</summary>
public sealed record PlanAnswer
{
    /// <summary>The scenario as it is.</summary>
    public required ExperimentDefinition Scenario { get; init; }

    /// <summary>How <see cref="Scenario"/> differs from the user's, which left these keys open; empty if it is the user's.</summary>
    public IReadOnlyList<PlanChange> Assumed { get; init; } = [];

    /// <summary>The rules of the search.</summary>
    public required PlanRules Rules { get; init; }

    /// <summary>The first of <see cref="Designs"/> if the target is reached. Otherwise the first design that was tried, or the reason why
    /// there is none.</summary>
    public required Plan First { get; init; }

    /// <summary>Up to three different designs that reach the target, confirmed by simulation unless none ran.</summary>
    public IReadOnlyList<Plan> Designs { get; init; } = [];

    /// <summary>The recommendation; null if no design carries the target, or none was searched for.</summary>
    public Order? Order { get; init; }

    /// <summary>The designs that a simulation did not confirm, by aim and then in the order in which they were tried.</summary>
    public IReadOnlyList<Plan> Failed { get; init; } = [];

    /// <summary>The cheapest design for the highest rate that can be reached, if the target cannot; otherwise null.</summary>
    public Plan? Nearest { get; init; }

    /// <summary>The calculated recommendation for the highest rate that has one, if the target has none; otherwise null.</summary>
    public Plan? HighestOrder { get; init; }

    /// <summary>The highest rate, up to the target, that the ceilings allow; null if a design reaches the target or none reaches any
    /// rate.</summary>
    public double? CalculatedTps { get; init; }

    /// <summary>The first design for the lowest rate that the ceilings allow but no simulation confirmed; null if there is no such rate or
    /// a design reaches the target.</summary>
    public Plan? Refuted { get; init; }

    /// <summary>The cheapest designs for other rates, by rising rate; not simulated.</summary>
    public IReadOnlyList<Plan> Frontier { get; init; } = [];

    /// <summary>What dropping a rule would gain, one sentence each.</summary>
    public IReadOnlyList<string> Hints { get; init; } = [];

    /// <summary>The limits for which a real node would refuse to start with <see cref="Shown"/>, as a clause each.</summary>
    public IReadOnlyList<string> NodeRefusals { get; init; } = [];

    /// <summary>The design that the user is most likely to use.</summary>
    public Plan Shown => Order?.Design ?? Nearest ?? First;

    /// <summary>Whether simulations were asked for.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>Whether the deadline ended the search.</summary>
    public bool IsOutOfTime { get; init; }

    /// <summary>Whether a design reaches the target, a simulation confirms it if any was asked for, and it holds for a stated
    /// horizon. A recommendation that qualifies is such a design, and the only one that counts with a list of machines.</summary>
    public bool IsReached => Order is { Qualifies: true }
        || Designs.Any(d => !IsSimulated || (d.Trial is { } trial && (Rules.Horizon is null || trial.Horizon!.Holds)));

    /// <summary>The lowest ceiling of the scenario; null if nothing limits it.</summary>
    public Ceiling? LimitNow => First.Now.Count > 0 ? First.Now[0] : null;
}
