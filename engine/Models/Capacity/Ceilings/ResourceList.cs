using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>The resources of one experiment, for a leader in a given container.</summary>
/// <remarks>This file holds the list and the CPU resources, ResourceList.Traffic.cs NICs, links and disks, and ResourceList.Waiting.cs the
/// limits on work in progress. ResourceList.Threads.cs has the single threads of this project's node.</remarks>
internal sealed partial class ResourceList
{
    private readonly Layout _layout;
    private readonly ExperimentDefinition _experiment;
    private readonly IReadOnlyList<Container> _containers;
    private readonly double _running;
    private readonly QuotaYield?[] _quotaYields;

    private ResourceList(Layout layout)
    {
        _layout = layout;
        _experiment = layout.Experiment;
        _containers = layout.Containers;
        _quotaYields = [.. _containers.Select((_, c) => QuotaYield.Of(layout, c))];
        _running = _experiment.Pauses is { } pauses
            ? pauses.Every.Mean.Seconds / Math.Max(1e-9, (pauses.Every.Mean + pauses.Length.Mean).Seconds) : 1;
    }

    /// <summary>Lists the resources. Resources that the experiment does not have, or that cost nothing, are left out.</summary>
    public static IEnumerable<ResourceModel> Of(Layout layout)
    {
        var list = new ResourceList(layout);
        return list.Cores().Concat(list.Traffic()).Concat(list.Waiting()).Concat(list.Writers()).Concat(list.Queried());
    }

    private IEnumerable<ResourceModel> Cores()
    {
        int[] all = [.. Enumerable.Range(0, _containers.Count)];
        if (_experiment.Crypto.Scheme != SignatureScheme.None && _experiment.Costs.VerifySignatureNs > 0)
            yield return Verification(all);
        if (_experiment.Costs.SerialNs(_layout.ValidatorCount) > 0)
            yield return SerialSection();
        // In this project's node, a backlog of signatures does not displace the committed stream.
        if (_experiment.Workload.SubmitTo != NodeRole.Validator)
            yield return Pool(Resources.AdmissionCpu, all.Where(c => _containers[c].Role == _experiment.Workload.SubmitTo),
                withFollowing: _experiment.Costs.Node.IsStated, "cores of admitting containers") with { BoundsCommits = true };
        foreach ((NodeRole role, string resource) in new[] { (NodeRole.Validator, Resources.ValidatorCpu),
            (NodeRole.Business, Resources.BusinessCpu), (NodeRole.Slim, Resources.SlimCpu) })
        {
            int[] pinned = [.. all.Where(c => _containers[c].Role == role && _containers[c].CpuLimit == CpuLimit.Pinned)];
            if (pinned.Length > 0)
                yield return Pool(resource, pinned, withFollowing: true, $"cores of {role.ToString().ToLowerInvariant()} containers");
        }
        int[] limited = [.. all.Where(c => _containers[c].CpuLimit == CpuLimit.Quota)];
        if (limited.Length > 0)
            yield return Pool(Resources.Quota, limited, withFollowing: true, "CPU quota");
        for (int h = 0; h < _experiment.Deployment.Hosts.Count; h++)
            yield return HostCores(h);
        if (ClientTraffic.Of(_experiment) is { GatewayCores: { } reserved } traffic)
            yield return Gateway(traffic, reserved, _experiment.Deployment.GatewayHosts.Count);
        yield return Applying();
        yield return StoreReads();
        yield return Merging();
        if (!_experiment.Costs.Node.IsStated)
            yield break;
        yield return EventLoop(Resources.EventLoop, d => Loops(d, StreamedUnderOverload));
        if (_layout.Origins.Length > 1)
            yield return EventLoop(Resources.StreamLoop, d => Loops(d, _ => 1)) with { BoundsCommits = false };
        if (_experiment.Storage.Engine != StateEngine.Memory)
            yield return _experiment.Storage.WritesWholeCheckpoints && !_experiment.RecordLimits().HasRecords ? WholeCheckpoints()
                : Checkpoints();
    }

    private static ResourceModel Gateway(ClientTraffic traffic, double cores, int gateways) => new()
    {
        Resource = Resources.Gateway,
        Law = "cores of the gateway",
        Keys = ["deployment.infrastructure[].cores", "workload.client.protocol"],
        Use = d => traffic.GatewayLoad(d.Tps) / cores,
        Where = _ => ClientTraffic.GatewayName,
        Formula = d => (gateways > 1 ? $"{gateways} gateways x " : "")
            + $"{Figures.Cores(cores / gateways)} / {Figures.Time(traffic.GatewayLoad(d.Tps) / d.Tps)} per transaction",
    };

    private ResourceModel Verification(int[] containers) => new()
    {
        Resource = Resources.VerificationCpu,
        Law = "verification",
        Keys = ["deployment.containers[].cores", "crypto.verify", "crypto.scheme", "machine.cryptoSpeed"],
        Use = d => containers.Max(c => d.Cores(c, Work.Verification, true) / CoresOf(d, c)),
        Where = d => Alike(Scarcest(containers, c => d.Cores(c, Work.Verification, true) / CoresOf(d, c))),
        Formula = d =>
        {
            int c = Scarcest(containers, x => d.Cores(x, Work.Verification, true) / CoresOf(d, x));
            double checks = d.Cores(c, Work.Verification, true) * 1e9 / d.Tps / _experiment.Costs.VerifySignatureNs;
            string unit = _experiment.ChecksInGroups() ? "single checks' worth" : "checks";
            return $"{CoresText(d, c)} / ({Figures.Number(checks)} {unit} per transaction x "
                + $"{Time(_experiment.Costs.VerifySignatureNs)})";
        },
    };

    /// <summary>1 / time under the lock, at the node with the largest share of the load.</summary>
    private ResourceModel SerialSection()
    {
        (NodeId node, int container, double share) = _layout.Origins.MaxBy(o => o.Share);
        double seconds = _experiment.Costs.SerialNs(_layout.CopiesFrom(node)) / 1e9;
        return new ResourceModel
        {
            Resource = Resources.SerialSection,
            Law = "one core at a time",
            Keys = ["costs.serialPerTransaction", "costs.serialPerCopy", "machine.coreSpeed", "workload.submitTo", "workload.imbalance"],
            Use = d => (d.Tps * share * seconds / _running) + d.Paused[container],
            Where = _ => node.ToString(),
            Formula = d => (share >= 1 ? $"1 / {Figures.Time(seconds)}"
                : $"1 / ({Figures.Time(seconds)} x {Figures.Number(share)} of the load)") + Collecting(d.Paused[container]),
        };
    }

    private ResourceModel Pool(string resource, IEnumerable<int> containers, bool withFollowing, string law)
    {
        int[] pools = [.. containers];
        bool follows = _experiment.Workload.SubmitTo == NodeRole.Validator || pools.All(c => _containers[c].Role == NodeRole.Validator);
        return new ResourceModel
        {
            Resource = resource,
            Law = law,
            BoundsCommits = !withFollowing || follows,
            Keys = ["deployment.containers[].cores", "crypto.verify", "batching.maxDelay", "machine.coreSpeed"],
            Use = d => pools.Max(c => d.Cores(c, withFollowing) / CoresOf(d, c)),
            Where = d => Alike(Scarcest(pools, c => d.Cores(c, withFollowing) / CoresOf(d, c))),
            Formula = d =>
            {
                int c = Scarcest(pools, x => d.Cores(x, withFollowing) / CoresOf(d, x));
                return $"{CoresText(d, c)} / {Split(d, [c], withFollowing)}";
            },
        };
    }

    private ResourceModel HostCores(int host)
    {
        int[] here = [.. Enumerable.Range(0, _containers.Count).Where(c => _layout.Machine[c] == host)];
        double cores = HostCapacity.Cores(_experiment.Deployment, host) * _running;
        bool follows = here.Any(c => _containers[c].Role != NodeRole.Validator);
        return new ResourceModel
        {
            Resource = Resources.HostCpu,
            Law = "cores of a host",
            BoundsCommits = !follows || _experiment.Workload.SubmitTo == NodeRole.Validator,
            Keys = ["deployment.hosts[].cores", "crypto.verify", "batching.maxDelay", "machine.coreSpeed"],
            // Services may take all cores of a host that runs no nodes.
            Use = d => _layout.CoresOnHost(d, host) is > 0 and double busy ? busy / cores : 0,
            Where = _ => _experiment.Deployment.Hosts[host].Id,
            Formula = d => $"{Figures.Cores(cores)} / {Split(d, here, true)}"
                + (_layout.HostOf(host)!.Id == _experiment.Workload.ClientHost && d.DriverCores > 0
                    ? $", beside {Figures.Cores(d.DriverCores)} for the load driver" : "")
                + (_layout.CoresForDisk(d, host) is > 0 and var forDisk ? $", beside {Figures.Cores(forDisk)} for the disk" : ""),
        };
    }

    /// <summary>A node executes one batch after the other, so small batches leave threads idle.</summary>
    private ResourceModel Applying()
    {
        StoreModel store = SlowestStore(m => m.ExecuteSecondsPerTransaction);
        ExecutionModel work = store.Execution;
        bool isHot = work.HotNs > work.ParallelNs / store.Parallelism;
        string[] ofMix = _experiment.Workload.Mix is null ? [] : ["workload.mix"];
        int Lanes(Demand d) => ParallelWork.Threads(work.ParallelNs * InBatch(d), InBatch(d), store.Parallelism);
        static double InBatch(Demand d) => d.Batches > 0 ? d.Tps / d.Batches : 1;
        string serial = work.SerialNs > 0 ? $"{Figures.Time(work.SerialNs / 1e9)} of the ledger + " : "";
        string Share(int lanes) => lanes == 1 ? $"1 lane / {Figures.Time(work.TotalNs / 1e9)}"
            : $"1 / ({serial}{Figures.Time(work.ParallelNs / 1e9)} "
                + (isHot ? $"x {Figures.Number(work.HotNs / work.ParallelNs)} on the hottest account)" : $"/ {lanes} lanes)");
        return new ResourceModel
        {
            Resource = Resources.Apply,
            Law = isHot ? Resources.HotAccountLaw : "applying",
            Keys = [.. ofMix, isHot ? "workload.accounts" : "node.applyParallelism", "costs.applyPerTransaction", "machine.coreSpeed"],
            Use = d => (d.Tps * (work.NsOn(Lanes(d)) * 1e-9) / _running) + ValidatorsPaused(d),
            Where = _ => "every validator",
            Formula = d => Share(Lanes(d)) + Collecting(ValidatorsPaused(d)),
        };
    }

    private ResourceModel StoreReads()
    {
        StoreModel store = SlowestStore(m => m.ReadSecondsPerTransaction);
        return new ResourceModel
        {
            Resource = Resources.StoreReads,
            Law = "reads of the store",
            Keys = ["storage.cache", "storage.accountSize", "workload.accounts", "costs.storeReadAhead"],
            Use = d => d.Tps * store.ReadSecondsPerTransaction / _running,
            Where = _ => "every validator",
            Formula = _ =>
                $"{Figures.Number(store.ReadThreads)} threads / "
                + $"({Figures.Number(store.DiskReadsPerTransaction)} cache misses (hit ratio {Figures.Number(store.HitRatio)}) x "
                + Figures.Time(store.ReadLatencyNs / 1e9)
                + (store.ReadCpuSecondsPerTransaction > 0 ? $" + {Figures.Time(store.ReadCpuSecondsPerTransaction)} of CPU time" : "")
                + ")",
        };
    }

    /// <summary>A thread reads a piece, merges it and writes it, one step after the other. The nodes of a process share the threads for
    /// merging and for flushing. Unmerged data delays checkpoints, so they grow until the write buffers are full and applying
    /// stops.</summary>
    private ResourceModel Merging()
    {
        int[] validators = [.. Enumerable.Range(0, _containers.Count).Where(c => _containers[c].Role == NodeRole.Validator)];
        int slowest = Scarcest(validators, c => SlowestStep(c).Seconds);
        StoreModel store = _layout.StoreOf(slowest);
        BackgroundStep step = SlowestStep(slowest);
        string[] ofThreads = _experiment.Storage.Engine == StateEngine.RocksDb ? ["storage.mergeThreads"] : [];
        return new ResourceModel
        {
            Resource = Resources.StoreMerging,
            Law = "merging of the store",
            Keys = ["costs.storeMergePerByte", "costs.stateBytesPerTransaction", "storage.writeBuffer", "storage.writeAmplification",
                "costs.diskBandwidth", .. ofThreads],
            Use = d => d.Tps * (step.Seconds + (step.Cpu / step.Threads * Stretch(d.Paused[slowest]))) / _running,
            Where = _ => "every validator",
            Formula = _ => $"{Counted.Of(step.Threads, "thread")} / ({Figures.Time(step.Cpu)} of CPU time + {Figures.Time(step.Disk)} "
                + $"of disk time) for {(step.Nodes == 1 ? "" : $"{step.Nodes} nodes, each with ")}"
                + $"{Figures.Bytes(Saturated(slowest).LoggedBytes)} of state, rewritten {Figures.Number(store.MergedPerByte)} times",
        };
    }

    private StoreDemand Saturated(int container) =>
        StoreDemand.Of(_layout.StoreOf(container), _layout.StoreOf(container).CheckpointTransactionsMax);

    private BackgroundStep SlowestStep(int container)
    {
        (StoreModel store, StoreDemand demand, DiskModel disk) =
            (_layout.StoreOf(container), Saturated(container), _layout.DiskUsedBy(container));
        (double merging, double flushing) =
            (demand.LoggedBytes * store.MergeCpuPerByteNs / 1e9, demand.LoggedBytes * store.FlushCpuPerByteNs / 1e9);
        double onDisk = demand.MergedBytes * ((1 / disk.Writes.BytesPerSecond) + (1 / disk.Reads.BytesPerSecond));
        BackgroundStep[] steps =
        [
            new(store.Sharing, store.MergeThreads, store.Sharing * merging, Disk: 0),
            new(store.Sharing, store.FlushThreads, store.Sharing * flushing, Disk: 0),
            new(Nodes: 1, store.MergeThreads, merging, onDisk),
        ];
        return steps.MaxBy(step => step.Seconds);
    }

    private StoreModel SlowestStore(Func<StoreModel, double> seconds) =>
        Enumerable.Range(0, _containers.Count).Where(c => _containers[c].Role == NodeRole.Validator).Select(_layout.StoreOf)
            .MaxBy(seconds)!;

    /// <summary>CPU time per transaction of the whole network by kind of work, for example "(13 us verification + 16 us applying) per
    /// transaction".</summary>
    private static string Split(Demand demand, int[] containers, bool withFollowing)
    {
        IEnumerable<string> parts = Enum.GetValues<Work>()
            .Select(w => (Work: w, Nanoseconds: containers.Sum(c => demand.Cores(c, w, withFollowing)) * 1e9 / demand.Tps))
            .Where(p => p.Nanoseconds > 0.5).OrderByDescending(p => p.Nanoseconds)
            .Select(p => $"{Time(p.Nanoseconds)} {p.Work.ToString().ToLowerInvariant()}");
        return $"({string.Join(" + ", parts)}) per transaction";
    }

    /// <summary>Seconds of work that a saturated container does per second.</summary>
    private double CoresOf(Demand demand, int container) => CoresOf(container) * (_quotaYields[container]?.At(demand) ?? 1);

    private string CoresText(Demand demand, int container) => Figures.Cores(CoresOf(container))
        + (_quotaYields[container]?.At(demand) is < 1 and var speed ? $" x {Figures.Number(speed)} for busy sibling threads" : "");

    private double CoresOf(int container)
    {
        Container of = _containers[container];
        double most = of.Host is { } host ? Math.Min(of.Cores, _experiment.Deployment.Hosts.First(h => h.Id == host).Cores) : of.Cores;
        return most * _running;
    }

    private static int Scarcest(IEnumerable<int> places, Func<int, double> use) => places.MaxBy(use);

    /// <summary>The ID of a container and the number of containers like it.</summary>
    private string Alike(int container)
    {
        Container one = _containers[container];
        int alike =
            _containers.Count(c => c.Role == one.Role && c.Cores == one.Cores && c.Nodes.Count == one.Nodes.Count && c.Host == one.Host);
        return alike == 1 ? one.Id : $"{one.Id}, 1 of {alike} alike";
    }

    private static string Time(double nanoseconds) => Figures.Time(nanoseconds / 1e9);

    /// <summary>The seconds of CPU time and of disk time that some threads spend on a transaction, for the stores of some nodes.</summary>
    private readonly record struct BackgroundStep(int Nodes, int Threads, double Cpu, double Disk)
    {
        public double Seconds => (Cpu + Disk) / Threads;
    }
}
