using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>What a recommendation must respect although it limits no commit.</summary>
internal static class Strain
{
    /// <summary>The share of the time for which the busiest disk works, if no two writes share a sync. Shared syncs let a disk carry far
    /// more, but it is then always busy and every write waits.</summary>
    public static double OfDisks(ExperimentDefinition experiment, double tps)
    {
        if (experiment.Storage.Sync == SyncMode.None)
            return 0;
        var layout = new Layout(experiment, Layout.LeaderKinds(experiment)[0]);
        Demand demand = new DemandModel(layout).At(tps);
        double Busy(int machine)
        {
            // Validators of one machine write at nearly the same instant: one goes first, and the others share the next sync.
            int validators = layout.Validators.Where((_, c) => layout.Machine[c] == machine).Sum();
            double syncs = (Math.Min(2, validators) * (demand.Appends + demand.BodyWrites)) + demand.ArchiveWrites[machine];
            var disk = new DiskTime(layout, machine);
            return (syncs * layout.DiskOf(machine).SyncLatency.Seconds) + disk.Busy(demand) - disk.Syncing(demand);
        }
        return Enumerable.Range(0, layout.Machines).Max(Busy);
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

    private static (string Resource, double Bytes)[] LimitsOf(LinkModel link, ByteCount window, Bandwidth connection) =>
    [
        (Resources.TcpLoss, MathisLimit.For(link.Loss, link.Latency.Mean * 2L).BytesPerSecond),
        (Resources.Window, window.Bytes / (2 * link.Latency.Mean.Seconds)), (Resources.RegionLink, connection.BytesPerSecond),
    ];
}
