using Aurigraph.Consensus.Log;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Clients.Operations;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Recording;

/// <summary>Builds the result of a run from the recordings of its world, and closes the last row of the resources.</summary>
internal sealed class ResultBuilder(SimulatedWorld world, RunIdentity identity, bool partial, OperationFigures? operations)
{
    private readonly Recorder _recorder = world.Recorder;
    private readonly VirtualTime _end = world.Kernel.Now;

    public RunResult Build() => Build(LossAudit.Run(world), world.Resources.Series());

    /// <summary>The result of a run that goes on. It changes nothing in the world, so it lacks the audit and the resources.</summary>
    public RunResult BuildSoFar() => Build(new AuditResult(0, 0, new Dictionary<(NodeId, long), long>()), resources: []);

    private RunResult Build(AuditResult audit, IReadOnlyList<ResourceSeries> resources)
    {
        IReadOnlyList<ContainerFigures> containers = Containers();
        var figures = new RecordedFigures(_recorder);
        RunResult result = figures.Result(world.Experiment, identity, world.Window, _end, new WorldFigures(
            Mode: "simulation",
            Partial: partial,
            TraceHash: world.Trace.Hash,
            Wall: new WallClock(null, world.Kernel.EventCount, null, _end.Seconds) { CommittedBatches = _recorder.Commits.Batches },
            Throughput: figures.Throughput(audit, Unacknowledged(audit), _end) with { GoodputTps = world.Load.GoodputTps },
            Nodes: Nodes(),
            Containers: containers,
            Hosts: Hosts(),
            Storage: Storage(figures.LongestStallMs(_end)),
            Health: world.Health.Figures(),
            Warnings: new RunWarnings(world, containers, operations).All(),
            Resources: resources,
            Faults: world.Faults.Spans(_end),
            OtherResources: [.. Volumes(containers), .. ApplyLanes(containers), .. world.Usage.Parts]));
        return result.With(operations) with
        {
            Bottleneck = BottleneckRule.OrStream(result.Bottleneck, FullestStream(result)),
            Cpu = CpuFigures.Of(containers.Sum(c => c.CpuUtilisation * c.Cores), result.Throughput.CommittedTps),
            FinalityCorrected = _recorder.Transactions.FinalityCorrected(world.Experiment.Workload, _end)?.ToDistribution(),
            Steadiness = result.Steadiness! with { Fills = world.Fills.Series(), Lags = world.Lags.Series() },
            FullDisks = world.Disks.Full,
            LostGateways = world.Gateways.Lost,
            Traffic = world.Usage.End.TrafficSince(world.Usage.Start),
            MemoryShortages = [.. world.Containers.Select(c => c.MemoryShortage).OfType<MemoryShortage>()],
        };
    }

    /// <summary>The window of the committed stream that the load uses most, under the longest-serving leader; null if there is
    /// none.</summary>
    private Bottleneck? FullestStream(RunResult result)
    {
        if (result.Leaders.MaxBy(span => span.EndMs - span.StartMs) is not { } longest)
            return null;
        double bytesPerSecond = result.Throughput.CommittedTps * world.Experiment.TransactionBytes;
        double bodyBytes = result.Batches.MeanTransactions.GetValueOrDefault() * world.Experiment.TransactionBytes;
        return StreamFeed.All(world.Experiment, longest.Leader)
            .Select(feed => Bottleneck.At(
                "window", ResourcePlace.OfNode(feed.Subscriber), Math.Min(1, feed.Use(bytesPerSecond, bodyBytes)), Bottleneck.StreamWindow))
            .MaxBy(window => window.Utilisation);
    }

    /// <summary>How busy the volumes on hosts are. The figures of a host stand only for its own disk.</summary>
    private IEnumerable<Bottleneck> Volumes(IReadOnlyList<ContainerFigures> containers) => containers
        .Where((_, i) => world.Containers[i].Definition is { Host: not null, Volume: not null })
        .Select(c => Bottleneck.At("disk", ResourcePlace.OfContainer(c.Id), c.DiskUtilisation));

    /// <summary>How busy applying is on each validator; nothing waits for other nodes to apply. On saturated cores, applying is busy only
    /// because it waits for them.</summary>
    private IEnumerable<Bottleneck> ApplyLanes(IReadOnlyList<ContainerFigures> containers)
    {
        UsageSnapshot start = world.Usage.Start;
        UsageSnapshot end = world.Usage.End;
        double length = Math.Max(1, (end.At - start.At).Nanoseconds);
        var saturated = containers.Where(c => c.CpuUtilisation >= LoadShares.Saturated).Select(c => c.Id).ToHashSet(StringComparer.Ordinal);
        foreach ((int i, SimulatedNode node) in world.Nodes.Index())
        {
            if (node.Id.Role != NodeRole.Validator || saturated.Contains(node.Container.Definition.Id))
                continue;
            var where = ResourcePlace.OfNode(node.Id, leads: node.Id == _recorder.Leadership.Leader);
            yield return Bottleneck.At("apply", where, (end.Nodes[i].Apply - start.Nodes[i].Apply).Nanoseconds / length);
        }
    }

    /// <summary>Committed transactions that were never reported as final, because the incarnation that submitted them had ended.</summary>
    private long Unacknowledged(AuditResult audit) => audit.Unacknowledged
        .Where(u => world.Find(u.Key.Origin).CurrentIncarnation != u.Key.Incarnation)
        .Sum(u => u.Value);

    private NodeFigures[] Nodes()
    {
        UsageSnapshot start = world.Usage.Start;
        UsageSnapshot end = world.Usage.End;
        var places = world.Containers.Index().ToDictionary(c => c.Item, c => c.Index);
        var figures = new NodeFigures[world.Nodes.Count];
        for (int i = 0; i < figures.Length; i++)
        {
            SimulatedNode node = world.Nodes[i];
            int container = places[node.Container];
            (LogIndex index, ulong hash) = _recorder.Commits.AppliedBy(node.Id);
            bool applies = node.Follows && _recorder.Members.Counts(node.Id);
            Distribution lag = applies ? _recorder.Commits.Lag(node.Id, _end).ToDistribution() : Distribution.Empty;
            MemoryByAccount peak = node.Container.PeakMemoryOf(node.Index);
            figures[i] = new NodeFigures
            {
                Id = node.Id,
                Container = node.Container.Definition.Id,
                CpuUtilisation = end.Containers[container].Cores.UtilisationSince(start.Containers[container].Cores, node.Index),
                MemoryPeak = peak.Total,
                Memory = peak,
                EgressBytes = end.Nodes[i].Egress - start.Nodes[i].Egress,
                IngressBytes = end.Nodes[i].Ingress - start.Nodes[i].Ingress,
                StateHash = hash.ToString("x16"),
                AppliedIndex = index.Value,
                LagMs = LagFigures.Of(lag),
                Up = node.IsUp,
            };
        }
        return figures;
    }

    private ContainerFigures[] Containers()
    {
        UsageSnapshot start = world.Usage.Start;
        UsageSnapshot end = world.Usage.End;
        var figures = new ContainerFigures[world.Containers.Count];
        for (int i = 0; i < figures.Length; i++)
        {
            SimulatedContainer container = world.Containers[i];
            MemoryByAccount peak = container.PeakMemory;
            figures[i] = new ContainerFigures
            {
                Id = container.Definition.Id,
                Cores = container.Definition.Cores,
                Host = container.Definition.Host,
                Nodes = container.Nodes.Count,
                CpuUtilisation = end.Containers[i].Cores.UtilisationSince(start.Containers[i].Cores),
                EgressUtilisation = end.Containers[i].Egress.UtilisationSince(start.Containers[i].Egress),
                IngressUtilisation = end.Containers[i].Ingress.UtilisationSince(start.Containers[i].Ingress),
                DiskUtilisation = end.Containers[i].Disk.UtilisationSince(start.Containers[i].Disk),
                ThrottledMs = (end.Containers[i].Cores.Throttled - start.Containers[i].Cores.Throttled).Milliseconds,
                MemoryLimit = container.Definition.Memory.Bytes,
                MemoryPeak = peak.Total,
                Memory = peak,
                MemoryKills = container.MemoryKills,
            };
        }
        return figures;
    }

    private StorageFigures Storage(double stallMs)
    {
        UsageSnapshot start = world.Usage.Start;
        UsageSnapshot end = world.Usage.End;
        StoreUsage used = default;
        for (int i = 0; i < world.Nodes.Count; i++)
            used += end.Nodes[i].Store - start.Nodes[i].Store;
        return new StorageFigures(
            used.Reads > 0 ? used.Hits / used.Reads : null,
            used.Asked > 0 ? used.Written / used.Asked : null,
            stallMs,
            WrittenBytesPerSecond())
        {
            ReadsPerTransaction = used.Reads > 0
                ? used.Blocks * world.Nodes.Max(n => n.Container.Store.ReadsPerTransaction) / used.Reads : null,
            StateBytes = world.Nodes.Where(n => n.Id.Role != NodeRole.Slim).Select(n => n.StateBytes).DefaultIfEmpty(0).Max(),
            ArchiveBytes = world.Nodes.Select(n => n.Stores.ArchivedBytes).DefaultIfEmpty(0).Max(),
        };
    }

    private HostFigures[] Hosts()
    {
        UsageSnapshot start = world.Usage.Start;
        UsageSnapshot end = world.Usage.End;
        double length = Math.Max(1, (end.At - start.At).Nanoseconds);
        var figures = new HostFigures[world.Hosts.Count];
        for (int i = 0; i < figures.Length; i++)
        {
            SimulatedHost host = world.Hosts[i];
            figures[i] = new HostFigures
            {
                Id = host.Definition.Id,
                Cores = host.Definition.Cores,
                Containers = world.Containers.Count(c => c.Host == host),
                CpuUtilisation = (end.Hosts[i].Busy - start.Hosts[i].Busy).Nanoseconds / length / host.Definition.Cores,
                EgressUtilisation = end.Hosts[i].Egress.UtilisationSince(start.Hosts[i].Egress),
                IngressUtilisation = end.Hosts[i].Ingress.UtilisationSince(start.Hosts[i].Ingress),
                DiskUtilisation = end.Hosts[i].Disk.UtilisationSince(start.Hosts[i].Disk),
                Memory = host.Definition.Memory.Bytes,
                MemoryPeak = (host.Memory.Peak + (host.Definition.Memory - host.Memory.Limit)).Bytes,
            };
        }
        return figures;
    }

    private double WrittenBytesPerSecond()
    {
        UsageSnapshot start = world.Usage.Start;
        UsageSnapshot end = world.Usage.End;
        double seconds = (end.At - start.At).Seconds;
        long bytes = 0;
        for (int i = 0; i < end.Containers.Count; i++)
        {
            if (world.Containers[i].Definition.HasOwnDisk)
                bytes += end.Containers[i].Disk.BytesWritten.Bytes - start.Containers[i].Disk.BytesWritten.Bytes;
        }
        for (int i = 0; i < end.Hosts.Count; i++)
            bytes += end.Hosts[i].Disk.BytesWritten.Bytes - start.Hosts[i].Disk.BytesWritten.Bytes;
        return seconds > 0 ? bytes / seconds : 0;
    }
}
