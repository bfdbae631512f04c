using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>Writes down all that formulas say of a design, as a <see cref="Plan"/>.</summary>
/// <param name="space">The scenario and the rules.</param>
/// <param name="aim">What the design is best at.</param>
/// <param name="headroom">How far its ceilings had to lie above the load, as a share of it.</param>
internal sealed class PlanSheets(DesignSpace space, PlanAim aim, double headroom)
{
    private static readonly string[] Hardware =
        ["costs", "network.nic", "deployment.hosts", "deployment.containers[].cores", "deployment.containers[].memory"];

    private IReadOnlyList<Ceiling>? _ceilingsNow;

    /// <summary>The limit of the busiest connection, which only a recommendation must respect.</summary>
    public static Ceiling[] Stream(ExperimentDefinition design, DesignSpace space) =>
        space.Rules.IsForOrder && Strain.OfStream(design, space.Target.Tps, space.Rules) is { } one ? [one] : [];

    /// <summary>The lowest ceiling of a design under any loss that it must survive; null if it has none.</summary>
    public static Ceiling? Lowest(ExperimentDefinition design, DesignSpace space) =>
        space.Conditions(design).SelectMany(CeilingLadder.Of).Concat(Stream(design, space)).MinBy(c => c.Tps);

    public Plan Of(Design design)
    {
        design = space.WithRoom(design);
        (ExperimentDefinition now, ExperimentDefinition planned, PlanRules rules) = (space.Now.Experiment, design.Experiment, space.Rules);
        IReadOnlyList<PlanChange> changes = space.Changes(design);
        Ceiling[] whole = [.. CeilingLadder.Of(planned).Concat(Stream(planned, space)).OrderBy(c => c.Tps).DistinctBy(c => c.Resource)];
        IEnumerable<Ceiling> afterLosses = space.Conditions(planned).Skip(1).SelectMany(CeilingLadder.Of);
        return new Plan
        {
            Outcome = changes.Count == 0 ? PlanOutcome.AlreadyMet : PlanOutcome.Reached,
            Aims = [aim],
            Target = space.Target,
            Headroom = headroom,
            Now = _ceilingsNow ??= CeilingLadder.Of(now),
            Planned = whole,
            AfterLoss = rules.Survive is not null && space.Intolerance(planned) is null
                ? whole.Concat(afterLosses).MinBy(c => c.Tps) : null,
            Experiment = planned,
            Changes = changes,
            Decided = changes.Count == 0 ? [] : [.. space.FreeKeys.Where(path => !IsUntouched(path, design))],
            GivesUp = [.. GivenUp.Between(now, planned).OrderByDescending(g => g.Weight).Select(g => g.Text)],
            PriceNow = rules.Prices.Of(now),
            PricePlanned = rules.Prices.Of(planned),
            Bill = Billing.Of(design, space.Target.Tps, rules),
            Snapshot = new DiskNeeds(planned, space.Target.Tps, rules).Snapshot(),
            Ranges = [.. UncertainFigures.Of(design, space)],
            Floor = LatencyFloor.WithAnyLeader(planned, space.Target.Tps),
        };
    }

    /// <summary>The smallest change keeps the machines, whatever they turn out to be. Machines of a list state their own figures.</summary>
    private bool IsUntouched(string path, Design design) => aim == PlanAim.SmallestChange ? Hardware.Any(key => PlanRules.Covers(key, path))
        : !design.Bought.IsEmpty && path.StartsWith("costs.", StringComparison.Ordinal);
}
