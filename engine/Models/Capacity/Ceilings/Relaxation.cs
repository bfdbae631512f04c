using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>Enlarges one resource of an experiment and leaves everything else unchanged, to test whether it is the bottleneck.</summary>
public static class Relaxation
{
    /// <summary>Returns the experiment with a larger resource. Whole cores and memory are rounded up to whole units, costs are divided,
    /// bandwidths and limits multiplied.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="resource">One of <see cref="Resources.All"/>.</param>
    /// <param name="factor">At least 1, for example 1.25 for a quarter more.</param>
    /// <exception cref="ArgumentException">The resource is unknown.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The factor is below 1.</exception>
    public static ExperimentDefinition Of(ExperimentDefinition experiment, string resource, double factor)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        if (!(factor >= 1))
            throw new ArgumentOutOfRangeException(nameof(factor), factor, "The factor must be at least 1.");
        (CostTable costs, NetworkModel network) = (experiment.Costs, experiment.Network);
        ExperimentDefinition With(Change change) => change(new Design(experiment)).Experiment;
        Change fasterDisks = Upgrade.Disks(disk => Faster(disk, factor));
        if (WithCores(experiment, resource) is { } containers)
            return With(Upgrade.Cores(factor, containers));
        return resource switch
        {
            Resources.VerificationCpu => experiment with { Costs = costs with { VerifySignatureNs = costs.VerifySignatureNs / factor } },
            Resources.Apply => WithFasterExecution(experiment with { Costs = Cheaper(costs, factor, LimitedResources.Apply) }, factor),
            Resources.StoreMerging => experiment with { Costs =
                Cheaper(costs, factor, LimitedResources.Merging) with { StoreMergePerByteNs = costs.StoreMergePerByteNs / factor } },
            Resources.SerialSection => experiment with { Costs = costs
                with { SerialPerTransactionNs = costs.SerialPerTransactionNs / factor, SerialPerCopyNs = costs.SerialPerCopyNs / factor } },
            Resources.EventLoop or Resources.StreamLoop => experiment with { Costs = FasterLoop(costs, factor) },
            Resources.LogWriter or Resources.ArchiveWriter =>
                With(Settings.All(Settings.Of(e => e with { Costs = Cheaper(costs, factor, LimitedResources.LogWriter) }), fasterDisks)),
            Resources.Checkpoints when experiment.Storage.WritesWholeCheckpoints =>
                experiment with { Costs = Cheaper(costs, factor, LimitedResources.WholeCheckpoints) },
            Resources.Checkpoints => experiment with { Costs =
                Cheaper(costs, factor, LimitedResources.IncrementalCheckpoints) },
            Resources.Gateway => experiment with { Costs = Cheaper(costs, factor, LimitedResources.Gateways) },
            Resources.HostCpu => With(Upgrade.HostCores(factor)),
            Resources.Memory => With(Upgrade.Memory(factor)),
            Resources.LeaderEgress or Resources.LeaderIngress or Resources.OriginEgress or Resources.ValidatorIngress
                or Resources.StreamEgress or Resources.StreamIngress
                or Resources.HostEgress or Resources.HostIngress => With(Upgrade.Nics(nic => Times(nic, factor))),
            Resources.LocalLane => experiment
                with { Network = network with { Local = network.Local with { Bandwidth = Times(network.Local.Bandwidth, factor) } } },
            Resources.RegionLink => Links(experiment, l => l with { Bandwidth = Times(l.Bandwidth, factor) }),
            Resources.TcpLoss => Links(experiment, l => l with { Loss = l.Loss / factor / factor }),
            Resources.DiskBandwidth or Resources.StreamDisk => With(fasterDisks),
            Resources.StoreReads => experiment with { Costs = costs with { StoreReadAhead = costs.StoreReadAhead * factor } },
            Resources.InFlightCap =>
                experiment with { Mempool = experiment.Mempool with { MaxInFlight = More(experiment.Mempool.MaxInFlight, factor) } },
            Resources.Mempool => experiment with { Mempool = experiment.Mempool with { MaxTransactions =
                More(experiment.Mempool.MaxTransactions, factor), MaxBytes = More(experiment.Mempool.MaxBytes, factor) } },
            Resources.BodyWindow =>
                experiment with { Batching = experiment.Batching with { Window = More(LoadWindows.OfBodies(experiment), factor) } },
            Resources.Window or Resources.AppendWindow =>
                experiment with { Network = network with { Window = More(network.Window, factor) } },
            Resources.Uncommitted => experiment with { Consensus =
                experiment.Consensus with { MaxUncommittedBytes = More(experiment.Consensus.MaxUncommittedBytes, factor) } },
            _ => throw new ArgumentException($"Unknown resource `{resource}`. Expected one of {string.Join(", ", Resources.All)}.",
                nameof(resource)),
        };
    }

    /// <summary>The factor by which a resource really grows. Cores are whole, so a quarter more than two cores is three.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="resource">One of <see cref="Resources.All"/>.</param>
    /// <param name="factor">The requested factor.</param>
    /// <returns>At least <paramref name="factor"/>. If containers differ, the smallest of their factors.</returns>
    public static double Achieved(ExperimentDefinition experiment, string resource, double factor)
    {
        IEnumerable<double> cores = resource == Resources.HostCpu ? experiment.Deployment.Hosts.Select(h => (double)h.Cores)
            : WithCores(experiment, resource)?.Select(c => c.Cores) ?? [];
        return cores.Select(n => Upgrade.MoreCores(n, factor) / n).Where(achieved => achieved > 1).DefaultIfEmpty(factor).Min();
    }

    /// <summary>The containers whose cores a resource stands for; null if it is another kind of resource.</summary>
    private static IEnumerable<Container>? WithCores(ExperimentDefinition experiment, string resource)
    {
        IReadOnlyList<Container> all = experiment.Deployment.Containers;
        return resource switch
        {
            Resources.AdmissionCpu => all.Where(c => c.Role == experiment.Workload.SubmitTo),
            Resources.ValidatorCpu => all.Where(c => c.Role == NodeRole.Validator),
            Resources.BusinessCpu => all.Where(c => c.Role == NodeRole.Business),
            Resources.SlimCpu => all.Where(c => c.Role == NodeRole.Slim),
            Resources.Quota => all.Where(c => c.CpuLimit == CpuLimit.Quota),
            _ => null,
        };
    }

    private static int More(int value, double factor) => (int)Math.Min(int.MaxValue, Math.Ceiling((value * factor) - 1e-9));

    private static ByteCount More(ByteCount value, double factor) => new((long)Math.Ceiling(value.Bytes * factor));

    private static Bandwidth Times(Bandwidth bandwidth, double factor) => new(bandwidth.BytesPerSecond * factor);

    private static DiskModel Faster(DiskModel disk, double factor) => new(Times(disk.Writes, factor), Times(disk.Reads, factor),
        disk.ReadIops * factor, disk.QueueDepth * factor, disk.ReadLatency, disk.SyncLatency * (1 / factor));

    private static CostTable FasterLoop(CostTable costs, double factor) =>
        Cheaper(costs, factor, LimitedResources.EventLoop) with
        {
            MessageConstantNs = costs.MessageConstantNs / factor,
            MessagePerByteNs = costs.MessagePerByteNs / factor,
            CompressPerByteNs = costs.CompressPerByteNs / factor,
            DecompressPerByteNs = costs.DecompressPerByteNs / factor,
            HashConstantNs = costs.HashConstantNs / factor,
            HashPerByteNs = costs.HashPerByteNs / factor,
            BatchPerTransactionNs = costs.BatchPerTransactionNs / factor,
            ApplyPerTransactionNs = costs.ApplyPerTransactionNs / factor,
        };

    private static ExperimentDefinition WithFasterExecution(ExperimentDefinition experiment, double factor) => experiment with
    {
        Costs = experiment.Costs with { ApplyPerTransactionNs = experiment.Costs.ApplyPerTransactionNs / factor },
        Workload = experiment.Workload with { Mix = experiment.Workload.Mix?.OnCoresOfSpeed(factor) },
    };

    private static CostTable Cheaper(CostTable costs, double factor, LimitedResources resource)
    {
        NodeCost[] limiting = NodeCostKey.Where(key => key.Limits.HasFlag(resource));
        return costs with { Node = limiting.Aggregate(costs.Node, (node, cost) => node.With(cost, node.Of(cost) / factor)) };
    }

    private static ExperimentDefinition Links(ExperimentDefinition experiment, Func<LinkModel, LinkModel> change) => experiment with
    {
        Network = experiment.Network with
        {
            Default = change(experiment.Network.Default),
            Links = [.. experiment.Network.Links.Select(l => l with { Link = change(l.Link) })],
        },
    };
}
