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
        CostTable costs = experiment.Costs;
        NetworkModel network = experiment.Network;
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
                Disks(experiment with { Costs = Cheaper(costs, factor, LimitedResources.LogWriter) }, factor),
            Resources.Checkpoints when experiment.Storage.WritesWholeCheckpoints =>
                experiment with { Costs = Cheaper(costs, factor, LimitedResources.WholeCheckpoints) },
            Resources.Checkpoints => experiment with { Costs =
                Cheaper(costs, factor, LimitedResources.IncrementalCheckpoints) },
            Resources.Gateway => experiment with { Costs = Cheaper(costs, factor, LimitedResources.Gateways) },
            Resources.AdmissionCpu => Cores(experiment, factor, c => c.Role == experiment.Workload.SubmitTo),
            Resources.ValidatorCpu => Cores(experiment, factor, c => c.Role == NodeRole.Validator),
            Resources.BusinessCpu => Cores(experiment, factor, c => c.Role == NodeRole.Business),
            Resources.SlimCpu => Cores(experiment, factor, c => c.Role == NodeRole.Slim),
            Resources.Quota => Cores(experiment, factor, c => c.CpuLimit == CpuLimit.Quota),
            Resources.HostCpu => Hosts(experiment, h => h with { Cores = More(h.Cores, factor) }),
            Resources.Memory => Memory(experiment, factor),
            Resources.LeaderEgress or Resources.LeaderIngress or Resources.OriginEgress or Resources.ValidatorIngress
                or Resources.StreamEgress or Resources.StreamIngress
                or Resources.HostEgress or Resources.HostIngress => Nics(experiment, factor),
            Resources.LocalLane => experiment
                with { Network = network with { Local = network.Local with { Bandwidth = Times(network.Local.Bandwidth, factor) } } },
            Resources.RegionLink => Links(experiment, l => l with { Bandwidth = Times(l.Bandwidth, factor) }),
            Resources.TcpLoss => Links(experiment, l => l with { Loss = l.Loss / factor / factor }),
            Resources.DiskBandwidth or Resources.StreamDisk => Disks(experiment, factor),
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
        IEnumerable<double> cores = resource switch
        {
            Resources.AdmissionCpu => Cores(experiment, c => c.Role == experiment.Workload.SubmitTo),
            Resources.ValidatorCpu => Cores(experiment, c => c.Role == NodeRole.Validator),
            Resources.BusinessCpu => Cores(experiment, c => c.Role == NodeRole.Business),
            Resources.SlimCpu => Cores(experiment, c => c.Role == NodeRole.Slim),
            Resources.Quota => Cores(experiment, c => c.CpuLimit == CpuLimit.Quota),
            Resources.HostCpu => experiment.Deployment.Hosts.Select(h => (double)h.Cores),
            _ => [],
        };
        return cores.Select(n => MoreCores(n, factor) / n).DefaultIfEmpty(factor).Min();
    }

    private static IEnumerable<double> Cores(ExperimentDefinition experiment, Func<Container, bool> which) =>
        experiment.Deployment.Containers.Where(which).Select(c => c.Cores);

    /// <summary>Whole cores stay whole; a part of a core, which is a quota, grows by exactly the factor.</summary>
    private static double MoreCores(double cores, double factor) =>
        double.IsInteger(cores) ? More((int)cores, factor) : cores * factor;

    private static int More(int value, double factor) => (int)Math.Min(int.MaxValue, Math.Ceiling((value * factor) - 1e-9));

    private static ByteCount More(ByteCount value, double factor) => new((long)Math.Ceiling(value.Bytes * factor));

    private static Bandwidth Times(Bandwidth bandwidth, double factor) => new(bandwidth.BytesPerSecond * factor);

    private static ExperimentDefinition Cores(ExperimentDefinition experiment, double factor, Func<Container, bool> which) =>
        Containers(experiment, c => which(c) ? c with { Cores = MoreCores(c.Cores, factor) } : c);

    private static ExperimentDefinition Memory(ExperimentDefinition experiment, double factor) =>
        Hosts(Containers(experiment, c => c with { Memory = More(c.Memory, factor) }), h => h with { Memory = More(h.Memory, factor) });

    private static ExperimentDefinition Nics(ExperimentDefinition experiment, double factor) =>
        Hosts(experiment with { Network = experiment.Network with { Nic = Times(experiment.Network.Nic, factor) } },
            h => h.Nic is { } nic ? h with { Nic = Times(nic, factor) } : h);

    private static ExperimentDefinition Disks(ExperimentDefinition experiment, double factor)
    {
        ExperimentDefinition withVolumes = Containers(experiment, c => c with { Volume = Faster(c.Volume, factor) });
        return Hosts(withVolumes with { Costs = FasterDisk(experiment.Costs, factor) }, h => h with { Disk = Faster(h.Disk, factor) });
    }

    private static HostDisk? Faster(HostDisk? disk, double factor) => disk is null ? null : disk with
    {
        Bandwidth = disk.Bandwidth is { } bandwidth ? Times(bandwidth, factor) : null,
        ReadIops = disk.ReadIops * factor,
        QueueDepth = disk.QueueDepth * factor,
        SyncLatency = disk.SyncLatency is { } sync ? sync * (1 / factor) : null,
    };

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

    private static CostTable FasterDisk(CostTable costs, double factor) => costs with
    {
        DiskBandwidth = Times(costs.DiskBandwidth, factor),
        DiskReadBandwidth = costs.DiskReadBandwidth is { } reads ? Times(reads, factor) : null,
        DiskReadIops = costs.DiskReadIops * factor,
        DiskQueueDepth = costs.DiskQueueDepth * factor,
        DiskSyncLatency = costs.DiskSyncLatency * (1 / factor),
    };

    private static ExperimentDefinition Links(ExperimentDefinition experiment, Func<LinkModel, LinkModel> change) => experiment with
    {
        Network = experiment.Network with
        {
            Default = change(experiment.Network.Default),
            Links = [.. experiment.Network.Links.Select(l => l with { Link = change(l.Link) })],
        },
    };

    private static ExperimentDefinition Containers(ExperimentDefinition experiment, Func<Container, Container> change) =>
        experiment with { Deployment = experiment.Deployment with { Containers = [.. experiment.Deployment.Containers.Select(change)] } };

    private static ExperimentDefinition Hosts(ExperimentDefinition experiment, Func<Host, Host> change) =>
        experiment with { Deployment = experiment.Deployment with { Hosts = [.. experiment.Deployment.Hosts.Select(change)] } };
}
