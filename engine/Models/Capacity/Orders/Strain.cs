using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>What a recommendation must respect although it limits no commit.</summary>
internal static class Strain
{
    /// <summary>The shares of resources that a rate uses in ways that no ceiling counts. A resource may come twice.</summary>
    /// <param name="experiment">The design.</param>
    /// <param name="tps">The target's rate.</param>
    /// <param name="lost">What the design must survive; null for nothing.</param>
    public static IEnumerable<(string Resource, double Use)> Of(ExperimentDefinition experiment, double tps, LossUnit? lost)
    {
        var layout = new Layout(experiment, Layout.LeaderKinds(experiment)[0]);
        Demand demand = new DemandModel(layout).At(tps);
        IEnumerable<(string, double)> afterLoss = lost is { } unit ? new Takeover(layout, demand, unit).Uses() : [];
        return afterLoss.Prepend((Resources.DiskBandwidth, OfDisks(layout, demand)));
    }

    /// <summary>The rate above which a node may fall behind: it gets all transactions over one connection, from any validator. Null if
    /// nothing limits that.</summary>
    /// <param name="experiment">The design.</param>
    /// <param name="rules">Their machines may limit every connection.</param>
    public static Ceiling? OfStream(ExperimentDefinition experiment, PlanRules rules)
    {
        IReadOnlyList<Container> all = experiment.Deployment.Containers;
        long size = OriginLoad.BytesPerTransaction(experiment);
        IEnumerable<Ceiling> ceilings =
            from sender in all.Where(c => c.Role == NodeRole.Validator).DistinctBy(c => c.Region)
            from receiver in all.Where(c => c.Follow == StreamContent.Full && (c.Host ?? c.Id) != (sender.Host ?? sender.Id))
                .DistinctBy(c => c.Region)
            let link = experiment.Network.Between($"{sender.Nodes[0]}", sender.Region, $"{receiver.Nodes[0]}", receiver.Region)
            from limit in LimitsOf(link, experiment.Network.Window, rules.Machines?.Connection ?? Bandwidth.Unlimited)
            where double.IsFinite(limit.Bytes)
            let ends = $"{sender.Region ?? sender.Id} to {receiver.Region ?? receiver.Id}"
            select new Ceiling
            {
                Resource = limit.Resource,
                Where = ends,
                Tps = limit.Bytes / size,
                Formula = $"{Figures.Network(limit.Bytes)} on one connection from {ends} / (8 x {Figures.Bytes(size)} per transaction)",
                Law = limit.Resource == Resources.TcpLoss ? "TCP with loss" : "observer feed",
                Keys = [],
                BoundsCommits = false,
            };
        return ceilings.MinBy(ceiling => ceiling.Tps);
    }

    /// <summary>The share of the time for which the busiest disk works, if no two writes share a sync. Shared syncs let a disk carry far
    /// more, but it is then always busy and every write waits.</summary>
    private static double OfDisks(Layout layout, Demand demand)
    {
        if (layout.Experiment.Storage.Sync == SyncMode.None)
            return 0;
        double Busy(int machine)
        {
            // Validators of one machine write at nearly the same instant: one goes first, and the others share the next sync.
            int validators = layout.Validators.Where((_, c) => layout.Machine[c] == machine).Sum();
            double syncs = (Math.Min(2, validators) * (demand.Appends + demand.BodyWrites)) + demand.ArchiveWrites[machine];
            return (syncs * layout.DiskOf(machine).SyncLatency.Seconds) + new DiskTime(layout, machine).Transferring(demand);
        }
        return Enumerable.Range(0, layout.Machines).Max(Busy);
    }

    private static (string Resource, double Bytes)[] LimitsOf(LinkModel link, ByteCount window, Bandwidth connection) =>
    [
        (Resources.TcpLoss, MathisLimit.For(link.Loss, link.Latency.Mean * 2L).BytesPerSecond),
        (Resources.Window, window.Bytes / (2 * link.Latency.Mean.Seconds)), (Resources.RegionLink, connection.BytesPerSecond),
    ];
}
