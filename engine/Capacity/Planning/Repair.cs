using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Buys the resources that an experiment lacks for a rate, one after another and no more than needed. Settings of protocol and
/// placement stay as they are.</summary>
internal sealed class Repair(PriceTable prices, double tps)
{
    private const int RoundsMax = 64;
    private const int CoresMax = 1024;

    /// <summary>When memory is bought, this share of it holds what is taken before the first transaction; the rest is for load, as in the
    /// catalog.</summary>
    private const double FixedMemoryShare = 0.75;

    /// <summary>Returns the experiment with the additional resources, or the obstacle that cannot be bought.</summary>
    public (ExperimentDefinition? Experiment, PlanObstacle? Obstacle) Of(ExperimentDefinition experiment)
    {
        for (int round = 0; round < RoundsMax; round++)
        {
            if (MemoryFit.Check(experiment) is { } misfit)
            {
                experiment = FitMemory(experiment);
                if (MemoryFit.Check(experiment) is not null)
                    return (null, new PlanObstacle(misfit.Law, misfit.Resource, 0, misfit.Formula));
            }
            IReadOnlyList<(ResourceModel Rung, double Use)> overloads = CeilingLadder.Overloads(experiment, tps);
            if (overloads.Count == 0)
                return (experiment, null);
            (ResourceModel rung, double use) = overloads[0];
            if (Buy(experiment, rung.Resource, use) is not { } better || better == experiment)
                return (null, Obstacle(experiment, rung.Resource));
            experiment = better;
        }
        return (null, Obstacle(experiment, CeilingLadder.Overloads(experiment, tps)[0].Rung.Resource));
    }

    private static PlanObstacle Obstacle(ExperimentDefinition experiment, string resource)
    {
        Ceiling ceiling = CeilingLadder.Of(experiment).First(c => c.Resource == resource);
        return new PlanObstacle(ceiling.Law, ceiling.Resource, ceiling.Tps, $"{ceiling.Formula} = {Figures.Rate(ceiling.Tps)}");
    }

    /// <summary>Returns the experiment with more of a resource; null when it cannot be bought.</summary>
    private ExperimentDefinition? Buy(ExperimentDefinition experiment, string resource, double use) => resource switch
    {
        Resources.VerificationCpu or Resources.AdmissionCpu or Resources.ValidatorCpu or Resources.BusinessCpu or Resources.SlimCpu
            or Resources.Quota => Cores(experiment),
        Resources.HostCpu => HostCores(experiment),
        Resources.LeaderEgress or Resources.LeaderIngress or Resources.OriginEgress or Resources.ValidatorIngress or Resources.StreamEgress
            or Resources.StreamIngress => Nic(experiment, use),
        Resources.HostEgress or Resources.HostIngress => HostNic(experiment, use),
        Resources.DiskBandwidth or Resources.StreamDisk => Disk(experiment),
        Resources.Apply or Resources.StoreReads => Cache(experiment),
        Resources.InFlightCap =>
            experiment with { Mempool = experiment.Mempool with { MaxInFlight = Upwards(experiment.Mempool.MaxInFlight, use) } },
        Resources.Mempool => Mempool(experiment, use),
        Resources.BodyWindow => BodyWindows(experiment, use),
        Resources.Window or Resources.AppendWindow =>
            experiment with { Network = experiment.Network with { Window = Upwards(experiment.Network.Window, use) } },
        Resources.Uncommitted => experiment
            with { Consensus = experiment.Consensus with { MaxUncommittedBytes = Upwards(experiment.Consensus.MaxUncommittedBytes, use) } },
        _ => null,
    };

    /// <summary>Every container of a role gets the number of cores that the busiest one needs.</summary>
    private ExperimentDefinition? Cores(ExperimentDefinition experiment)
    {
        Dictionary<(NodeRole, int), double> needed = [];
        foreach (int leader in Layout.LeaderKinds(experiment))
        {
            var layout = new Layout(experiment, leader);
            Demand demand = new DemandModel(layout).At(tps);
            for (int c = 0; c < layout.Containers.Count; c++)
            {
                (NodeRole, int) kind = KindOf(layout.Containers[c]);
                needed[kind] = Math.Max(needed.GetValueOrDefault(kind), demand.Cores(c, withFollowing: true) / Running(experiment));
            }
        }
        ExperimentDefinition better = Containers(experiment, c => c with { Cores = Enough(c.Cores, needed[KindOf(c)]) });
        if (better.Deployment.Containers.Any(c => c.Cores > CoresMax))
            return null;
        return better.Deployment.Containers.Select(c => c.Cores).SequenceEqual(experiment.Deployment.Containers.Select(c => c.Cores))
            ? null : better;
    }

    private static double Running(ExperimentDefinition experiment) =>
        experiment.Pauses is { } pauses ? pauses.Every.Mean.Seconds / (pauses.Every.Mean + pauses.Length.Mean).Seconds : 1;

    private static (NodeRole, int) KindOf(Container container) => (container.Role, container.Nodes.Count);

    private static double Enough(double cores, double needed) => needed <= cores ? cores : Math.Max(cores, WholeCores(needed));

    private static int WholeCores(double cores) => (int)Math.Ceiling(cores * (1 - 1e-9));

    private ExperimentDefinition? HostCores(ExperimentDefinition experiment)
    {
        List<Host> hosts = [.. experiment.Deployment.Hosts];
        foreach (int leader in Layout.LeaderKinds(experiment))
        {
            var layout = new Layout(experiment, leader);
            Demand demand = new DemandModel(layout).At(tps);
            for (int h = 0; h < hosts.Count; h++)
            {
                double work = layout.CoresOnHost(demand, h) / Running(experiment);
                double reserved = experiment.Deployment.Infrastructure.Where(i => i.Host == hosts[h].Id).Sum(i => i.Cores);
                hosts[h] = hosts[h] with { Cores = Math.Max(hosts[h].Cores, WholeCores((work / hosts[h].SmtYield) + reserved)) };
            }
        }
        bool same = hosts.Select(h => h.Cores).SequenceEqual(experiment.Deployment.Hosts.Select(h => h.Cores));
        return same || hosts.Any(h => h.Cores > CoresMax) ? null
            : experiment with { Deployment = experiment.Deployment with { Hosts = hosts } };
    }

    private ExperimentDefinition? Nic(ExperimentDefinition experiment, double use) =>
        NextNic(experiment.Network.Nic, use) is { } nic ? experiment with { Network = experiment.Network with { Nic = nic } } : null;

    private ExperimentDefinition? HostNic(ExperimentDefinition experiment, double use)
    {
        List<Host> hosts = [];
        foreach (Host host in experiment.Deployment.Hosts)
        {
            if (NextNic(host.Nic ?? experiment.Network.Nic, use) is not { } nic)
                return null;
            hosts.Add(host with { Nic = nic });
        }
        return experiment with { Deployment = experiment.Deployment with { Hosts = hosts } };
    }

    private Bandwidth? NextNic(Bandwidth now, double use)
    {
        IEnumerable<Bandwidth> enough = prices.Nics.Select(n => n.Bandwidth)
            .Where(n => n.BytesPerSecond * (1 + 1e-9) >= now.BytesPerSecond * use);
        return enough.Any() ? enough.First() : null;
    }

    /// <summary>The cheapest combination of a larger disk class and a larger cache, which saves reads, that leaves no disk
    /// overloaded.</summary>
    private ExperimentDefinition? Disk(ExperimentDefinition experiment)
    {
        ExperimentDefinition? cheapest = null;
        for (ExperimentDefinition? cached = experiment; cached is not null; cached = Cache(cached))
        {
            IEnumerable<ExperimentDefinition> larger =
                prices.Disks.Where(d => d.Bandwidth.BytesPerSecond >= experiment.Costs.DiskBandwidth.BytesPerSecond)
                .Select(d => WithDisk(cached, d.Bandwidth, d.Sync)).Prepend(cached);
            ExperimentDefinition? enough = larger.FirstOrDefault(e =>
                CeilingLadder.Overloads(e, tps).All(o => o.Rung.Resource is not (Resources.DiskBandwidth or Resources.StreamDisk)));
            if (enough is not null && (cheapest is null || prices.Of(enough) < prices.Of(cheapest)))
                cheapest = enough;
        }
        return cheapest;
    }

    private static ExperimentDefinition WithDisk(ExperimentDefinition experiment, Bandwidth bandwidth, Duration sync) => experiment with
    {
        Costs = experiment.Costs with { DiskBandwidth = bandwidth, DiskSyncLatency = Duration.Min(sync, experiment.Costs.DiskSyncLatency) },
        Deployment = experiment.Deployment with
        {
            Hosts = [.. experiment.Deployment.Hosts.Select(h => h.Disk is null ? h
                : h with { Disk = new HostDisk(bandwidth, h.Disk.SyncLatency is { } s ? Duration.Min(sync, s) : null) })],
        },
    };

    /// <summary>Doubles the cache and adds the memory for it; null when no read misses the cache.</summary>
    private static ExperimentDefinition? Cache(ExperimentDefinition experiment)
    {
        if (StoreModel.Of(experiment, experiment.Deployment.Containers.First(c => c.Role == NodeRole.Validator))
            is not { HitRatio: < 1, DiskReadsPerTransaction: > 0 })
            return null;
        return Containers(experiment, c => c.Role == NodeRole.Slim ? c
            : WithCache(c, new ByteCount(Math.Max(64_000_000, c.StateCache.Bytes * 2))));
    }

    private static Container WithCache(Container container, ByteCount cache) =>
        container with { StateCache = cache, Memory = container.Memory + ((cache - container.StateCache) * container.Processes) };

    private static ExperimentDefinition Mempool(ExperimentDefinition experiment, double use)
    {
        ByteCount more = Upwards(experiment.Mempool.MaxBytes, use);
        ByteCount added = more - experiment.Mempool.MaxBytes;
        ExperimentDefinition roomier = Containers(experiment, c => c.Role == experiment.Workload.SubmitTo
            ? c with { Memory = Whole(c.Memory + (added * c.Nodes.Count)) } : c);
        return roomier with { Mempool =
            experiment.Mempool with { MaxBytes = more, MaxTransactions = Upwards(experiment.Mempool.MaxTransactions, use) } };
    }

    /// <summary>Enlarges the window and adds the memory that the bodies of all origins can then take on every validator.</summary>
    private static ExperimentDefinition BodyWindows(ExperimentDefinition experiment, double use)
    {
        ByteCount window = Upwards(LoadWindows.OfBodies(experiment), use);
        int origins = experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Count();
        return Containers(experiment, c => c.Role == NodeRole.Validator
            && (c.Memory - c.FixedMemory) < window * (2L * origins * c.Nodes.Count)
            ? c with { Memory = Whole(c.FixedMemory + (window * (2L * origins * c.Nodes.Count))) } : c)
                with { Batching = experiment.Batching with { Window = window } };
    }

    private static ExperimentDefinition FitMemory(ExperimentDefinition experiment)
    {
        ExperimentDefinition fitted = Containers(experiment, c => c.FixedMemory > c.Memory
            ? c with { Memory = Whole(new ByteCount((long)(c.FixedMemory.Bytes / FixedMemoryShare))) } : c);
        List<Host> hosts = [];
        for (int h = 0; h < experiment.Deployment.Hosts.Count; h++)
        {
            Host host = experiment.Deployment.Hosts[h];
            long missing = HostCapacity.MissingMemory(fitted.Deployment, h);
            hosts.Add(missing == 0 ? host
                : host with { Memory = Whole(new ByteCount((long)((host.Memory.Bytes + missing) / FixedMemoryShare))) });
        }
        return fitted with { Deployment = fitted.Deployment with { Hosts = hosts } };
    }

    /// <summary>Rounds up to whole megabytes.</summary>
    private static ByteCount Whole(ByteCount size) => new((size.Bytes + 999_999) / 1_000_000 * 1_000_000);

    /// <summary>Multiplies a value and rounds it up to two significant digits.</summary>
    private static ByteCount Upwards(ByteCount value, double use) => new((long)TwoDigits(value.Bytes * use));

    private static int Upwards(int value, double use) => (int)Math.Min(int.MaxValue, TwoDigits(value * use));

    private static double TwoDigits(double value)
    {
        double step = Math.Pow(10, Math.Max(0, Math.Floor(Math.Log10(value)) - 1));
        return Math.Ceiling((value / step) - 1e-9) * step;
    }

    private static ExperimentDefinition Containers(ExperimentDefinition experiment, Func<Container, Container> change) =>
        experiment with { Deployment = experiment.Deployment with { Containers = [.. experiment.Deployment.Containers.Select(change)] } };
}
