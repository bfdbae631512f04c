using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Orders;

/// <summary>Places a design on machines of a list. Each kind of host gets the cheapest offer with which all ceilings still hold, while the
/// kinds after it have hardware that limits nothing.</summary>
/// <param name="space">The rules and the target.</param>
/// <param name="list">The machines.</param>
/// <param name="repair">Knows the rate with its margin, and what a design lacks for it.</param>
/// <param name="latenessOf">The share of the limit on finality that a design needs.</param>
internal sealed class MachineChoice(DesignSpace space, MachineList list, Repair repair, Func<ExperimentDefinition, double> latenessOf)
{
    private const string Finality = "finality";

    /// <summary>Chooses the machines. Null if they would cost more than a finite price, or would tolerate too little.</summary>
    /// <param name="design">A design that reaches the target on <see cref="PriceTable.Boundless"/>.</param>
    /// <param name="priceMax">The most that the whole bill may be.</param>
    public Equipped? Of(Design design, double priceMax)
    {
        Design placed = Placement.Of(design, repair.Tps);
        if (space.Intolerance(placed.Experiment) is not null)
            return null;
        MachineNeed[] needs = MachineNeed.AllOf(placed, space, repair.Tps, repair.CoresIn(design));
        List<MachineOffer>[] offers = [.. needs.Select(need => need.OffersIn(list))];
        if (needs.Where((_, kind) => offers[kind].Count == 0).MaxBy(need => need.Excess(list)) is { } unmet)
            return Unfit(design, unmet);
        double spare = priceMax - Billing.Of(placed, space.Target.Tps, space.Rules).Total
            - needs.Select((need, kind) => need.Count * (offers[kind][0].Price - 0.01)).Sum();
        foreach ((MachineNeed need, List<MachineOffer> own) in needs.Zip(offers))
        {
            double Extra(MachineOffer offer) => need.Count * (offer.Price - own[0].Price);
            if (Cheapest(placed, need, own.TakeWhile(offer => Extra(offer) <= spare)) is not var (offer, equipped))
                return null;
            if (equipped.Lacks.Count > 0)
                return equipped;
            (placed, spare) = (equipped.Design, spare - Extra(offer));
        }
        return new Equipped(placed.With(WithoutStandIns), new Dictionary<string, double>());
    }

    /// <summary>Whether an offer has no more of something for which another one failed.</summary>
    private static bool IsNoBetter(MachineOffer offer, MachineOffer failed, string lack) => lack switch
    {
        _ when Repair.IsOfCores(lack) => offer.Type.Threads <= failed.Type.Threads && offer.Type.Yield.Value <= failed.Type.Yield.Value,
        _ when Margin.IsNic(lack) => offer.Type.Nic.Value <= failed.Type.Nic.Value,
        _ => failed.Disk.Speed.IsAtLeast(offer.Disk.Speed),
    };

    private Equipped Unfit(Design design, MachineNeed unmet) =>
        new(design, new Dictionary<string, double> { [PlanObstacle.Machines] = unmet.Excess(list) }) { Misfit = unmet.Words };

    /// <summary>The first offer that lacks nothing, or else the one that lacks least; null without offers.</summary>
    private (MachineOffer, Equipped)? Cheapest(Design placed, MachineNeed need, IEnumerable<MachineOffer> offers)
    {
        List<(MachineOffer Offer, Equipped Equipped)> failed = [];
        foreach (MachineOffer offer in offers)
        {
            if (failed.Exists(other => other.Equipped.Lacks.Keys.Any(lack => IsNoBetter(offer, other.Offer, lack))))
                continue;
            Design bought = need.Buy(placed, offer);
            Dictionary<string, double> lacks = repair.Lacks(bought);
            if (latenessOf(bought.Experiment) is > 1 and double late)
                lacks[Finality] = late;
            if (lacks.Count == 0)
                return (offer, new Equipped(bought, lacks));
            failed.Add((offer, new Equipped(bought, lacks)));
        }
        return failed.Count == 0 ? null : failed.MinBy(tried => tried.Equipped.Lacks.Values.Max());
    }

    /// <summary>Every bought host states all its figures now. The default link limits each connection, unless regions share it.</summary>
    private ExperimentDefinition WithoutStandIns(ExperimentDefinition design)
    {
        ExperimentDefinition now = space.Now.Experiment;
        bool limitsConnections = now.Network.Default.Bandwidth.BytesPerSecond > list.Connection.BytesPerSecond
            && now.Deployment.Containers.All(c => c.Region is null) && !design.Deployment.Hosts.SequenceEqual(now.Deployment.Hosts)
            && !space.Rules.Fixes("network.default.bandwidth");
        return design with
        {
            Costs = now.Costs,
            Network = design.Network with
            {
                Nic = now.Network.Nic,
                Default = limitsConnections ? now.Network.Default with { Bandwidth = list.Connection } : now.Network.Default,
            },
        };
    }
}

/// <summary>A design with all that could be bought for it.</summary>
/// <param name="Design">The design.</param>
/// <param name="Lacks">The resources that are still overloaded, with the share of each that it needs.</param>
internal sealed record Equipped(Design Design, IReadOnlyDictionary<string, double> Lacks)
{
    /// <summary>What no machine of the list has, as a clause; null if that is not what it lacks.</summary>
    public string? Misfit { get; init; }
}
