using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Node.Ports;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Processes;
using Aurigraph.Testbed.Replay;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Journal;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed;

/// <summary>Builds the result of a live run from its records. Values that a live run does not measure are null, or 0 where the format has
/// no null. The warnings name them.</summary>
internal sealed partial class LiveResultBuilder(
    ExperimentDefinition experiment, RunIdentity identity, RunReplay run, ProcessGroup<IRunHost> hosts, ProcessorUsage processors,
    LiveRunFacts facts)
{
    private readonly Recorder _recorder = run.Recorder;

    // Shares of a run that ended early refer to the part of the window that it reached.
    private readonly RunWindow _window = run.End > run.Window.Start ? run.Window.Until(run.End) : run.Window;

    /// <summary>Builds the result.</summary>
    public RunResult Build()
    {
        var figures = new RecordedFigures(_recorder);
        (LogIndex, ulong Hash) state = experiment.Deployment.AllNodes.Select(_recorder.Commits.AppliedBy).MaxBy(a => a.Index);
        ContainerFigures[] containers = Containers();
        RunResult result = figures.Result(experiment, identity, run.Window, run.End, new WorldFigures(
            Mode: "live",
            Partial: facts.Partial,
            TraceHash: state.Hash.ToString("x16"),
            Wall: new WallClock(facts.WallSeconds, null, null, null),
            Throughput: figures.Throughput(facts.Audit, facts.CommittedUnacknowledged, run.End) with
            {
                Lost = facts.Lost,
                GoodputTps = experiment.Workload.Retry?.Timeout is null ? null : hosts.All.Sum(h => h.State.GoodputTps),
            },
            Nodes: Nodes(),
            Containers: containers,
            Hosts: [.. hosts.All.Where(h => h.Machine.Id is not null).Select(h => Host(h, containers))],
            Storage: Storage(figures.LongestStallMs(run.End)),
            Health: new HealthFigures(run.PassRate, facts.Restarts, facts.StartupMs),
            Warnings: [.. facts.Warnings, .. Notes()],
            Resources: Resources(),
            Faults: [.. facts.Faults.Select(f => f with { EndMs = Math.Min(f.EndMs, run.End.Milliseconds) })],
            OtherResources:
            [
                .. hosts.All.GroupBy(h => h.Machine.Hardware).Select(h => MachineCores([.. h])),
                .. Loops().Concat(EmulatedHosts(containers).Select(host => host.Use))
                    .Select(use => use with { Utilisation = Math.Min(1, use.Utilisation) }),
            ]));
        return WithBudgets(result with
        {
            Cpu = UsageLog.PerTransaction(run.Usage.Values, _window.Start, _window.End, result.Throughput.CommittedTps),
            MachineSpeed = facts.Speed,
            Profile = figures.ProfileOfPhases(),
        });
    }

    private StorageFigures Storage(double stallMs)
    {
        UsageSample[] used = [.. run.Usage.Values.Select(u => u.Between(_window.Start, _window.End))];
        StoreUse store = used.Select(u => u.Store).Where(s => s.Lookups > 0).Aggregate(default(StoreUse), (sum, s) => sum + s);
        return new StorageFigures(store.HitRatio, null, stallMs, used.Sum(u => u.WrittenBytes) / _window.Length.Seconds)
        {
            ReadsPerTransaction = store.ReadsPerTransaction,
        };
    }

    private NodeFigures[] Nodes()
    {
        var figures = new List<NodeFigures>();
        foreach (NodeId node in experiment.Deployment.AllNodes.Order())
        {
            Container container = experiment.Deployment.ContainerOf(node);
            UsageLog usage = run.Usage.GetValueOrDefault(node) ?? new UsageLog();
            UsageSample used = usage.Between(_window.Start, _window.End);
            (LogIndex index, ulong hash) = _recorder.Commits.AppliedBy(node);
            bool applies = (container.Follow != StreamContent.None || container.Role != NodeRole.Slim) && _recorder.Members.Counts(node);
            Distribution lag = applies ? _recorder.Commits.Lag(node, run.End).ToDistribution() : Distribution.Empty;
            MemoryByAccount memory = Memory(usage);
            figures.Add(new NodeFigures
            {
                Id = node,
                Container = container.Id,
                CpuUtilisation = CpuUse([used], _window.Length.Seconds, container),
                MemoryPeak = memory.Total,
                Memory = memory,
                EgressBytes = used.SentBytes,
                IngressBytes = used.ReceivedBytes,
                StateHash = hash.ToString("x16"),
                AppliedIndex = index.Value,
                LagMs = LagFigures.Of(lag),
                Up = run.Up.Contains(node),
            });
        }
        return [.. figures];
    }

    private ContainerFigures[] Containers()
    {
        var figures = new List<ContainerFigures>();
        double nic = experiment.Network.Nic.BytesPerSecond;
        foreach (Container container in experiment.Deployment.Containers)
        {
            UsageLog[] logs = [.. container.Nodes.Select(n => run.Usage.GetValueOrDefault(n)).OfType<UsageLog>()];
            UsageSample[] used = [.. logs.Select(l => l.Between(_window.Start, _window.End))];
            MemoryByAccount[] memory = [.. UsageLog.AtCommonPeak(logs).Select(Memory)];
            double window = _window.Length.Seconds;
            figures.Add(new ContainerFigures
            {
                Id = container.Id,
                Cores = container.Cores,
                Host = container.Host,
                Nodes = container.Nodes.Count,
                CpuUtilisation = CpuUse(used, window, container),
                EgressUtilisation = used.Sum(u => u.SentBytes) / window / nic,
                IngressUtilisation = used.Sum(u => u.ReceivedBytes) / window / nic,
                DiskUtilisation = DiskShare(used, _window.Length.Nanoseconds),
                ThrottledMs = facts.ThrottledMs.GetValueOrDefault(container.Id),
                MemoryLimit = container.Memory.Bytes,
                MemoryPeak = memory.Sum(m => m.Total),
                Memory = Sum(memory),
                MemoryKills = (int)facts.MemoryKills.GetValueOrDefault(container.Id),
            });
        }
        return [.. figures];
    }

    /// <summary>Completes the rows of each container with what its nodes used in that time.</summary>
    private ResourceSeries[] Resources() =>
    [
        .. run.Resources.Series().Zip(experiment.Deployment.Containers, (series, container) => series with
        {
            Rows = [.. series.Rows.Select(row => Used(row, container))],
        }),
    ];

    private ResourceRow Used(ResourceRow row, Container container)
    {
        VirtualTime start = VirtualTime.Zero + Duration.FromSeconds(row.Second);
        UsageSample[] used =
        [
            .. container.Nodes.Select(n => run.Usage.GetValueOrDefault(n)).OfType<UsageLog>()
                .Select(l => l.Between(start, start + Duration.FromSeconds(row.Seconds))),
        ];
        double sent = used.Sum(u => u.SentBytes) / row.Seconds;
        double received = used.Sum(u => u.ReceivedBytes) / row.Seconds;
        return row with
        {
            Cpu = CpuUse(used, row.Seconds, container),
            Disk = DiskShare(used, row.Seconds * 1e9),
            Egress = sent / experiment.Network.Nic.BytesPerSecond,
            Ingress = received / experiment.Network.Nic.BytesPerSecond,
            EgressBytesPerSecond = sent,
            IngressBytesPerSecond = received,
            Memory = Sum([.. used.Select(Memory)]),
        };
    }

    /// <summary>The share of a container's cores that some of its nodes used, without their work outside its budget.</summary>
    private double CpuUse(UsageSample[] used, double seconds, Container container)
    {
        double outside = CoresOutsideBudget(container) * used.Length / container.Nodes.Count;
        return Math.Max(0, (used.Sum(u => u.CpuNanoseconds) / (seconds * 1e9)) - outside) / CoresOf(container);
    }

    private double CoresOf(Container container) =>
        experiment.Live.CoresOf(container, hosts.Of(container.Nodes[0]).Machine.Environment.Cores);

    /// <summary>Memory by account at the peak of the process.</summary>
    private MemoryByAccount Memory(UsageLog usage) =>
        usage.Peak is { } peak ? Memory(peak) : new MemoryByAccount(0, 0, 0, 0, 0, 0, 0);

    /// <summary>Memory by account. What the accounts do not explain belongs to the runtime.</summary>
    private MemoryByAccount Memory(UsageSample sample)
    {
        IReadOnlyList<long> held = sample.Memory;
        long accounted = held.Sum() - held[(int)MemoryAccount.Runtime];
        return new MemoryByAccount(
            held[(int)MemoryAccount.Mempool], held[(int)MemoryAccount.Bodies], held[(int)MemoryAccount.Log],
            held[(int)MemoryAccount.StateCache], held[(int)MemoryAccount.WriteBuffer], held[(int)MemoryAccount.Network],
            Math.Max(0, sample.ResidentBytes - accounted));
    }

    private static MemoryByAccount Sum(MemoryByAccount[] parts) => new(
        parts.Sum(p => p.Mempool), parts.Sum(p => p.Bodies), parts.Sum(p => p.Log), parts.Sum(p => p.StateCache),
        parts.Sum(p => p.WriteBuffer), parts.Sum(p => p.Network), parts.Sum(p => p.Runtime));

    /// <summary>The CPU time of each event loop. Unlike that of a simulation, it includes wake-ups.</summary>
    private IEnumerable<Bottleneck> Loops() =>
        from node in run.Usage
        let busy = experiment.Live.HardwareSlowdown * node.Value.Between(_window.Start, _window.End).Runtime.LoopNanoseconds
        select Bottleneck.At("cpu", ResourcePlace.OfNode(node.Key), busy / _window.Length.Nanoseconds, "event-loop");

    /// <summary>The cores that the nodes and load drivers of one machine share.</summary>
    private Bottleneck MachineCores(IRunHost[] shared) => Bottleneck.At("cpu", shared switch
    {
        [{ Machine.Id: null }] => new ResourcePlace(PlaceKind.Other, "this machine"),
        [var host] => ResourcePlace.OfHost(host.Machine.Id!),
        _ => new ResourcePlace(PlaceKind.Other, $"the machine of {string.Join(", ", shared.Select(h => h.Machine.Id))}"),
    }, shared.Sum(CpuShare));

    private double CpuShare(IRunHost host) =>
        processors.On(host, _window.Start - VirtualTime.Zero, _window.End - VirtualTime.Zero) / host.Machine.Environment.Cores;

    /// <summary>The traffic of a host includes that between its own nodes, and its memory is the sum of its containers' peaks.</summary>
    private HostFigures Host(IRunHost host, ContainerFigures[] containers)
    {
        ContainerFigures[] own =
            [.. containers.Where((_, i) => hosts.Of(experiment.Deployment.Containers[i].Nodes[0]) == host)];
        UsageSample[] used = [.. host.Nodes.Select(n => run.Usage.GetValueOrDefault(n)?.Between(_window.Start, _window.End))
            .OfType<UsageSample>()];
        Bandwidth nic = experiment.Deployment.Hosts.FirstOrDefault(h => h.Id == host.Machine.Id)?.Nic ?? experiment.Network.Nic;
        return new HostFigures
        {
            Id = host.Machine.Id!,
            Cores = host.Machine.Environment.Cores,
            Containers = own.Length,
            CpuUtilisation = CpuShare(host),
            EgressUtilisation = used.Sum(u => u.SentBytes) / _window.Length.Seconds / nic.BytesPerSecond,
            IngressUtilisation = used.Sum(u => u.ReceivedBytes) / _window.Length.Seconds / nic.BytesPerSecond,
            DiskUtilisation = own.Max(c => c.DiskUtilisation),
            Memory = host.Machine.Memory,
            MemoryPeak = own.Sum(c => c.MemoryPeak),
        };
    }

    private IEnumerable<Warning> Notes()
    {
        if (_recorder.Transactions.InFlight > 0)
            yield return new Warning("run.not-drained",
                $"{Counted.With(_recorder.Transactions.InFlight, "transaction", "was", "were")} still in flight when the run ended.");
        if (!_recorder.Leadership.CanCommit)
            yield return new Warning("consensus.no-leader", "No leader had a quorum behind it when the run ended.");
    }

    /// <summary>A sync is counted when it ends, so a window can include time from before its start.</summary>
    private static double DiskShare(UsageSample[] used, double nanoseconds) =>
        used.Length == 0 ? 0 : Math.Min(1, used.Max(u => u.DiskBusyNanoseconds) / nanoseconds);
}
