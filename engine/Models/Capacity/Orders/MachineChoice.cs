using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Orders;

/// <summary>Places a design on machines of a list. Each kind of host gets the cheapest offer with which all ceilings still hold, while the
/// kinds after it have hardware that limits nothing.</summary>
/// <param name="space">The rules and the target.</param>
/// <param name="list">The machines.</param>
/// <param name="shortage">Knows the rate with its margin, and what a design lacks for it.</param>
internal sealed class MachineChoice(DesignSpace space, MachineList list, Shortage shortage)
{
    /// <summary>Chooses the machines and volumes.</summary>
    /// <param name="design">A design that lacks nothing on <see cref="PriceTable.Boundless"/>.</param>
    public SizedDesign Of(Design design)
    {
        Design placed = Gateways.AddTo(Placement.Of(design, space), space, shortage.Tps);
        MachineNeed[] needs = MachineNeed.AllOf(placed, space, shortage, new ContainerSizes(space, shortage).BusyCores(design).OfContainer);
        if (needs.Where(need => !need.Offers().Any()).MaxBy(need => need.Excess()) is { } unmet)
            return Unfit(design, unmet.Excess(), unmet.Words);
        SizedDesign sized = needs.Length == 0 ? shortage.Of(placed) : new SizedDesign(placed, new Dictionary<string, double>());
        foreach (MachineNeed need in needs.TakeWhile(_ => sized.Reaches))
        {
            Design before = sized.Design;
            (MachineOffer machine, sized) = Cheapest(need.Offers(), offer => need.Buy(before, offer));
            if (need.Archive is null || !sized.Reaches)
                continue;
            Design bought = sized.Design;
            IEnumerable<MachineOffer> volumes = need.ArchivesOn(machine.Type, machine.Disk).Select(disk => machine with { Disk = disk });
            (_, sized) = Cheapest(volumes, offer => need.BuyArchives(bought, offer.Disk));
        }
        return sized with { Design = sized.Design.With(WithoutStandIns) };
    }

    /// <summary>Whether an offer cannot mend what another one lacked. The use of a disk falls at most in proportion to its
    /// figures.</summary>
    private static bool IsNoBetter(MachineOffer offer, MachineOffer failed, string lack, double use) => lack switch
    {
        _ when Shortage.IsOfCores(lack) || lack == Resources.Apply =>
            offer.Type.Threads <= failed.Type.Threads && offer.Type.Yield.Value <= failed.Type.Yield.Value,
        _ when Shortage.IsOfNic(lack) => offer.Type.Nic.Value <= failed.Type.Nic.Value,
        _ => Faster(failed.Disk.Speed, Shortage.IsOfDisk(lack) ? Math.Max(1, SearchConstants.Progress * use) : 1)
            .IsAtLeast(offer.Disk.Speed),
    };

    private static DiskSpeed Faster(DiskSpeed disk, double factor) =>
        new(disk.Bandwidth.Times(factor), disk.Reads.Times(factor), disk.ReadSeconds.Times(1 / factor), disk.SyncSeconds.Times(1 / factor));

    private static SizedDesign Unfit(Design design, double excess, string misfit) =>
        new(design, new Dictionary<string, double> { [PlanObstacle.Machines] = excess }) { Misfit = misfit };

    /// <summary>The first offer that lacks nothing, or else the one that lacks least. There is at least one offer.</summary>
    private (MachineOffer, SizedDesign) Cheapest(IEnumerable<MachineOffer> offers, Func<MachineOffer, Design> buy)
    {
        List<(MachineOffer Offer, SizedDesign Sized)> failed = [];
        foreach (MachineOffer offer in offers.TakeWhile(_ => failed.Count < SearchConstants.OffersTriedMax))
        {
            if (failed.Exists(other => other.Sized.Lacks.Any(lack => IsNoBetter(offer, other.Offer, lack.Key, lack.Value))))
                continue;
            SizedDesign sized = shortage.Of(buy(offer));
            if (sized.Reaches)
                return (offer, sized);
            failed.Add((offer, sized));
        }
        return failed.MinBy(tried => tried.Sized.Excess);
    }

    /// <summary>Every bought host states all its figures now. The default link limits each connection, unless regions share it.</summary>
    private ExperimentDefinition WithoutStandIns(ExperimentDefinition design)
    {
        ExperimentDefinition now = space.Now.Experiment;
        bool limitsConnections = now.Network.Default.Bandwidth.BytesPerSecond > list.Connection.BytesPerSecond
            && now.Deployment.Containers.All(c => c.Region is null) && !space.Rules.Fixes("network.default.bandwidth")
            && design.Deployment.Hosts.Except(now.Deployment.Hosts).Any(host => host.Nic?.BytesPerSecond > list.Connection.BytesPerSecond);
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
