using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>Gives a layout the cheapest hardware whose ceilings are high enough, and ranks the design for an aim. Thread-safe.</summary>
/// <param name="space">The rules.</param>
/// <param name="aim">What makes one design better than another.</param>
/// <param name="headroom">How far ceilings must lie above a load, as a share of it.</param>
internal sealed class Sizing(DesignSpace space, PlanAim aim, double headroom)
{
    private readonly double _priceNow = space.Rules.Prices.Of(space.Now.Experiment);
    private readonly BillFloor? _floor = space.Rules.Machines is { } machines ? new BillFloor(space, machines, headroom) : null;

    private readonly int _admittingNow =
        space.Now.Experiment.Deployment.Containers.Count(c => c.Role == space.Now.Experiment.Workload.SubmitTo);

    private bool KeepsHardware => aim == PlanAim.SmallestChange;

    /// <summary>Sizes a layout for a load in transactions per second. Its disks have room for the target's rate.</summary>
    /// <param name="layout">The layout.</param>
    /// <param name="load">The load.</param>
    /// <param name="growth">A further factor on the load for all that money buys.</param>
    public SizedDesign Of(Design layout, double load, double growth = 1)
    {
        var shortage = new Shortage(space, load, headroom, growth);
        var parts = new PartChoice(space, shortage);
        if (KeepsHardware)
            return parts.Of(layout, trustsMemory: shortage.Load <= space.Target.Tps);
        Design stripped = Stripped(layout, shortage);
        SizedDesign sized = parts.Of(stripped, trustsMemory: false);
        if (space.Rules.Machines is { } list)
            return sized.Reaches ? new MachineChoice(space, list, shortage).Of(sized.Design) : sized;
        // The present disk may read faster than any class. It is not for sale, so an order cannot have it.
        return space.Rules.IsForOrder || !sized.Lacks.ContainsKey(Resources.StoreReads) ? sized
            : parts.Of(stripped.With(e => e with { Costs = layout.Experiment.Costs }), trustsMemory: false);
    }

    /// <summary>The rank of a sized design; lower is better. The second figure decides a tie.</summary>
    public (double First, double Second) RankOf(Design design)
    {
        double price = space.Rules.IsForOrder ? BillOf(design).Total : Math.Round(space.Rules.Prices.Of(design.Experiment), 6);
        // A node that fits into a container anyway has no price, but it still fills a disk.
        double nodes = 1e-6 * design.Experiment.Deployment.AllNodes.Count();
        if (!KeepsHardware)
            return (price, Drawbacks(design) + nodes);
        double tenthsDearer = _priceNow > 0 ? 10 * Math.Max(0, price - _priceNow) / _priceNow : 0;
        return (Drawbacks(design) + tenthsDearer, price + nodes + (1e-3 * space.KeyChanges(design).Count()));
    }

    /// <summary>A first figure of the rank that no size of a layout is below. It lets a search leave most layouts unsized.
    /// Layouts of parts with very many admitting containers come after all others instead.</summary>
    public double BoundOf(Design layout)
    {
        int admitting = layout.Experiment.Deployment.Containers.Count(c => c.Role == layout.Experiment.Workload.SubmitTo);
        if (space.Rules.Machines is null && admitting > Math.Max(SearchConstants.ManyAdmitting, _admittingNow))
            return double.MaxValue / 2;
        if (KeepsHardware)
            return Drawbacks(layout);
        if (_floor is not null)
            return _floor.Of(Gateways.AddTo(Placement.Of(PartChoice.Stripped(layout, space), space), space, space.Target.Tps));
        var shortage = new Shortage(space, space.Target.Tps, headroom);
        Design least = new PartChoice(space, shortage).Least(Stripped(layout, shortage));
        // Faster NICs may let the committed stream take cheaper ways.
        return Math.Floor(space.Rules.IsForOrder && BillOf(least) is var bill
            ? bill.Total - bill.PriceOf(BillKind.Traffic) : space.Rules.Prices.Of(least.Experiment));
    }

    private Bill BillOf(Design design) => Billing.Of(space.WithRoom(design), space.Target.Tps, space.Rules);

    /// <summary>A layout on the smallest hardware. An order of parts has its gateways from the start.</summary>
    private Design Stripped(Design layout, Shortage shortage)
    {
        Design stripped = FlowLimits.WithRoomInBatches(PartChoice.Stripped(layout, space), shortage.Tps);
        return space.Rules is { IsForOrder: true, Machines: null } ? Gateways.AddTo(stripped, space, shortage.Tps) : stripped;
    }

    /// <summary>The number of changed keys, with what the design gives up counted as several.</summary>
    private int Drawbacks(Design design) =>
        space.KeyChanges(design).Where(change => design.Bought.IsEmpty || !PlanRules.Covers("deployment", change.Path))
            .DistinctBy(change => PlanRules.WithoutIndexes(DesignKey.ItemOf(change.Path))).Count()
        + GivenUp.Between(space.Now.Experiment, design.Experiment).Sum(loss => loss.Weight);
}
