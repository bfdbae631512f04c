using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>What a recommendation must respect although it limits no commit.</summary>
internal static class Strain
{
    /// <summary>A guess: a cache must be full after half of the time that a restart may take, so that the node can catch up in the
    /// rest.</summary>
    private const double RefillSeconds = 10;

    /// <summary>The shares of resources that a rate uses in ways that no ceiling counts. A resource may come twice.</summary>
    /// <param name="experiment">The design.</param>
    /// <param name="tps">The target's rate.</param>
    /// <param name="lost">What the design must survive; null for nothing.</param>
    public static IEnumerable<(string Resource, double Use)> Of(ExperimentDefinition experiment, double tps, LossUnit? lost)
    {
        var layout = new Layout(experiment, Layout.LeaderKinds(experiment)[0]);
        Demand demand = new DemandModel(layout).At(tps);
        IEnumerable<(string, double)> afterLoss = lost is { } unit ? new Takeover(layout, demand, unit).Uses() : [];
        double cold = layout.Containers.Index().DistinctBy(c => (c.Item.Role, c.Item.StateCache, layout.DiskUsedBy(c.Index))).Max(c =>
            ColdReads(experiment, c.Item, tps) * layout.DiskUsedBy(c.Index).SecondsPerRead(StoreModel.BlockBytes));
        return afterLoss.Prepend((Resources.DiskBandwidth, OfDisks(layout, demand))).Append((Resources.StoreReads, cold));
    }

    /// <summary>The blocks of accounts that a node must read each second after a restart: enough to fill its cache in time, or else one
    /// for each lookup.</summary>
    public static double ColdReads(ExperimentDefinition experiment, Container container, double tps)
    {
        if (!experiment.Storage.IsOnDisk || container.Role == NodeRole.Slim)
            return 0;
        double accounts = experiment.Workload.Accounts.Count * experiment.Storage.AccountSize;
        double blocks = Math.Min(container.StateCache.Bytes, accounts) / StoreModel.BlockBytes;
        return Math.Min(blocks / RefillSeconds, tps * StoreModel.Of(experiment, container).OfAccounts().ReadsPerTransaction);
    }

    /// <summary>The cores that each container keeps busy below its ceiling. Ceilings count no wake-ups of the threads that serve and
    /// check submissions, because busy threads do not sleep. On a small machine, those take a large share.</summary>
    public static double[] OfCores(Layout layout, Demand demand)
    {
        (ExperimentDefinition experiment, NodeCosts costs) = (layout.Experiment, layout.Experiment.Costs.Node);
        double[] cores = [.. layout.Containers.Select((_, container) => demand.Cores(container, withFollowing: true))];
        int requests = ClientTraffic.Of(experiment) is { } traffic ? traffic.Polls ? 2 : 1 : 0;
        int checks = experiment.Crypto.Scheme == SignatureScheme.None ? 0 : 1;
        foreach (OriginLoad origin in OriginLoad.Of(experiment, layout.Origins, demand.Tps, layout.Round()))
        {
            double cold = DemandModel.Cold(origin.Groups);
            double ns = (requests * (costs.Of(NodeCost.RequestWakeUp) + (cold * costs.Of(NodeCost.ColdRequest))))
                + (checks * (costs.Of(NodeCost.HandOver) + (cold * costs.Of(NodeCost.ColdHandOver))));
            cores[origin.Container] += origin.Groups * ns / 1e9;
            double queried = QueryTraffic.Of(experiment)?.GroupsAt(origin.Rate).PerSecond ?? 0;
            cores[origin.Container] += queried * (costs.Of(NodeCost.WakeUp) + costs.Of(NodeCost.RequestWakeUp)) / 1e9;
        }
        return cores;
    }

    /// <summary>The rate above which a node may fall behind, because one connection cannot carry what the node gets over it. Null if
    /// nothing limits that.</summary>
    /// <param name="experiment">The design.</param>
    /// <param name="tps">The target's rate.</param>
    /// <param name="rules">Their machines may limit every connection, and the loss that they name moves subscribers.</param>
    public static Ceiling? OfStream(ExperimentDefinition experiment, double tps, PlanRules rules)
    {
        var layout = new Layout(experiment, Layout.LeaderKinds(experiment)[0]);
        IReadOnlyList<Container> all = layout.Containers;
        IEnumerable<Ceiling> ceilings =
            from flow in Connections(layout, tps, rules.Survive).Where(c => !layout.IsLocal(c.From, c.To))
                .DistinctBy(c => (all[c.From].Region, all[c.To].Region, c.Share))
            let sender = all[flow.From]
            let receiver = all[flow.To]
            let size = flow.Share * experiment.TransactionBytes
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

    /// <summary>The containers between which bodies travel, and the share of all bodies on one connection. Any validator may
    /// lead.</summary>
    private static IEnumerable<(int From, int To, double Share)> Connections(Layout layout, double tps, LossUnit? lost)
    {
        ExperimentDefinition experiment = layout.Experiment;
        int[] validators = [.. Enumerable.Range(0, layout.Containers.Count).Where(c => layout.Validators[c] > 0)];
        bool leaderSendsAll = experiment.Consensus.Dissemination == DisseminationMode.Leader || experiment.Workload.ToLeader;
        IEnumerable<(int From, double Share)> senders =
            leaderSendsAll ? validators.Select(c => (c, 1.0)) : layout.Origins.Select(origin => (origin.Container, origin.Share));
        IEnumerable<(int From, int To)> feeds = layout.FeedsAt(tps).Keys.Where(f => layout.Containers[f.To].Follow == StreamContent.Full);
        if (lost is { } unit)
            feeds = feeds.Concat(Takeover.Moves(layout, tps, unit).Select(move => (move.From, move.To)));
        return feeds.Select(feed => (feed.From, feed.To, 1.0))
            .Concat(senders.SelectMany(sender => validators.Select(to => (sender.From, to, sender.Share))));
    }

    /// <summary>The share of the time for which the busiest disk works, if no two writes share a sync. Shared syncs let a disk carry far
    /// more, but it is then always busy and every write waits.</summary>
    private static double OfDisks(Layout layout, Demand demand)
    {
        if (layout.Experiment.Storage.Sync == SyncMode.None)
            return 0;
        double Busy(int disk)
        {
            // Validators that share a disk write at nearly the same instant: one goes first, and the others share the next sync.
            int validators = layout.Validators.Where((_, c) => layout.DiskIndexOf(c) == disk).Sum();
            double syncs = (Math.Min(2, validators) * (demand.Appends + demand.BodyWrites)) + demand.ArchiveWrites[disk];
            return (syncs * layout.DiskOf(disk).SyncLatency.Seconds) + new DiskTime(layout, disk).Transferring(demand);
        }
        return Enumerable.Range(0, layout.Disks).Max(Busy);
    }

    private static (string Resource, double Bytes)[] LimitsOf(LinkModel link, ByteCount window, Bandwidth connection) =>
    [
        (Resources.TcpLoss, MathisLimit.For(link.Loss, link.Latency.Mean * 2L).BytesPerSecond),
        (Resources.Window, window.Bytes / (2 * link.Latency.Mean.Seconds)), (Resources.RegionLink, connection.BytesPerSecond),
    ];
}
