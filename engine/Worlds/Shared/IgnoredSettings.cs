using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds;

/// <summary>The settings that one world does not honour. A run warns of those that its scenario uses; docs/reference/limits.md lists
/// all of them.</summary>
public static class IgnoredSettings
{
    /// <summary>That of the default network, <c>lan-10g</c>. Loopback is about as fast.</summary>
    private const double LoopbackBytesPerSecond = 10e9 / 8;

    private static readonly Setting[] Live =
    [
        new("deployment.containers[].disk", e => e.Deployment.Containers.Any(c => c.DiskSize is not null),
            "nodes may fill the whole disk of this machine"),
        new("deployment.containers[].volume", e => !e.Live.EmulateHardware && e.Deployment.Containers.Any(c => c.Volume is not null),
            "nodes use the disk of their machine, with its speed and size"),
        new("deployment.hosts",
            e => !e.Live.EmulateHardware && (e.Deployment.Hosts.Count > 1 || e.Deployment.Hosts.Any(h => h.Disk is not null)),
            "without --cluster or --emulate-hardware, all containers share the cores and the disk of this machine"),
        new("deployment.infrastructure", e => !e.Live.EmulateHardware && e.Deployment.Infrastructure.Count > 0,
            "nothing takes cores or memory in its place"),
        new("deployment.quotaPeriod", e => e.Deployment.QuotaPeriod != Duration.FromMilliseconds(100), "the period is 100ms"),
        new("faults", e => e.Faults.Any(fault => fault.GatewayHostsIn(e.Deployment).Count > 0),
            "the run has no gateway, so a fault on the host or site of one hits only the nodes there"),
        new("machine", e => e.Machine is not { CoreSpeed: 1, CryptoSpeed: 1 }, "the cores of this machine keep their speed"),
        new("network", e => !e.Live.EmulateNetwork && HasNarrowLinks(e), "bandwidths apply only with --emulate-network"),
        new("network.compression.ratio", e => e.Network.Compression is not null, "messages become as small as Snappy makes them"),
        new("node.applyParallelism", e => e is { ApplyParallelism: > 1, Workload.Mix: null },
            "plain transfers are too short for threads; state contracts in `workload.mix`"),
        new("runtime.pauses", e => e.Pauses is not null, "a process pauses only for its own garbage collection"),
        new("runtime.startup", e => e.Startup > Duration.Zero, "a node starts as fast as it can"),
        new("safety.liveness", e => e.MustRecover, "a run that does not recover only warns"),
        new("simulation.changedCalls", e => e.Simulation.ChangedCalls > 0, "the load driver sends the calls as they were generated"),
        new("simulation.closing", e => e.Simulation.Closing, "the run ends with its drain"),
        new("simulation.constants", e => e.Simulation.Constants.Lowered.Count > 0, "a live node keeps its usual constants"),
        new("simulation.damagedBodies", e => e.Simulation.DamagedBodies > 0, "messages arrive as they were sent"),
        new("simulation.irregular", e => e.Simulation.Irregular > 0, "the load driver sends only plain payments"),
        new("simulation.segmentSize", e => e.Simulation.SegmentSize != SimulationSettings.Default.SegmentSize, "segments have 64MiB"),
        new("storage.readAhead", e => e.Storage.ReadAhead is not null, "the disk of this machine keeps its own read-ahead"),
        new("storage.writeAmplification", e => e.Storage.WriteAmplification is not null, "the state store writes what it needs"),
        new("workload.client.latency", e => e.Workload is { Protocol: not ClientProtocol.Driver, ClientLatency.Nanoseconds: > 0 },
            "HTTP and gRPC are not delayed"),
        new("workload.records.added", e => e.Workload.Accounts.AddedRecords > 0, "the ledger starts with only the `existing` records"),
    ];

    private static readonly Setting[] Simulated =
    [
        new("execution", e => !e.Schedule.IsEmpty && e.Simulation.Detail != SimulationDetail.Full,
            "without `simulation.detail: full`, every call has the cost of the program's own version"),
        new("live.certificates", e => e.Live.Certificates is not null, "encryption between nodes takes no CPU time"),
        new("live.coreShare", e => e.Live.CoreShare < 1, "containers have all their cores"),
        new("live.emulateHardware", e => e.Live.HardwareSlowdown > 1, "a simulated scale model has cores and disks of full speed"),
        new("live.grpcPort", e => e.Live.Services.GrpcPort is not null && !e.Workload.Protocol.IsGrpc(),
            "serving gRPC takes no CPU time or memory"),
        new("live.jaeger", e => e.Live.Services.Jaeger is not null, "spans cost the nodes no CPU time, memory or traffic"),
        new("live.postgres", e => e.Live.Services.Postgres is not null, "the export costs its node no CPU time, memory, reads or traffic"),
        new("live.redis", e => e.Live.Services.Redis is not null, "statuses cost the nodes no CPU time, memory or traffic"),
        new("storage.engine", e => e.Storage.Engine == StateEngine.LevelDb,
            "only LevelDB's reads are modelled. Free memory serves them, and each miss reads `storage.readAhead`. The CPU costs and merges "
                + "are RocksDB's, so confirm any difference with a live run"),
        new("workload.client.protocol", e => e.Workload.Protocol != ClientProtocol.Driver && !e.Costs.Node.IsStated,
            "without the costs of a running node, every protocol costs `requestPerTransaction`"),
        new("workload.queries.perTransaction", e => e.Workload.QueriesPerTransaction > 0 && !e.Costs.Node.IsStated,
            "without the costs of a running node, a query costs only `requestPerTransaction`, its bytes and its read from the store"),
    ];

    /// <summary>The keys that a live run may warn of.</summary>
    public static IEnumerable<string> LiveKeys => Live.Select(s => s.Key);

    /// <summary>The keys that a simulation may warn of.</summary>
    public static IEnumerable<string> SimulatedKeys => Simulated.Select(s => s.Key);

    /// <summary>A warning for each setting of a scenario that a live run does not honour.</summary>
    public static IEnumerable<Warning> OfLiveRun(ExperimentDefinition experiment) => Live.Where(s => s.IsUsed(experiment))
        .Select(s => new Warning("live.setting-ignored", $"A live run does not honour `{s.Key}`: {s.Instead}."));

    /// <summary>A warning for each setting of a scenario that a simulation does not honour.</summary>
    public static IEnumerable<Warning> OfSimulation(ExperimentDefinition experiment) => Simulated.Where(s => s.IsUsed(experiment))
        .Select(s => new Warning("simulation.setting-ignored", $"A simulation does not honour `{s.Key}`: {s.Instead}."));

    /// <summary>Whether a NIC or a link is slower than loopback. A scale model is judged by the scenario that it stands for.</summary>
    private static bool HasNarrowLinks(ExperimentDefinition experiment) => experiment.Network.Links.Select(l => l.Link.Bandwidth)
        .Concat(experiment.Deployment.Hosts.Select(h => h.Nic).OfType<Bandwidth>())
        .Concat([experiment.Network.Nic, experiment.Network.Default.Bandwidth, experiment.Network.Local.Bandwidth])
        .Any(b => Math.Round(b.BytesPerSecond * experiment.Live.Slowdown) < LoopbackBytesPerSecond);

    /// <summary>A setting that a world ignores.</summary>
    /// <param name="Key">Its path in scenario files.</param>
    /// <param name="IsUsed">Whether a scenario departs from what the world does anyway.</param>
    /// <param name="Instead">What the world does.</param>
    private sealed record Setting(string Key, Func<ExperimentDefinition, bool> IsUsed, string Instead);
}
