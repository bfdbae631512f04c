using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Testbed;
using static System.FormattableString;

namespace Aurigraph.Calibration.Projection;

/// <summary>A scenario as a live run executes it: the real hosts and network, the quotas of the run, processes that start cold, and the
/// load driver beside them. It is made of scenario keys alone, so that <c>run</c> can repeat its simulation.</summary>
/// <param name="scenario">The user's scenario.</param>
/// <param name="costs">Path of the machine's cost table, or a name in the catalog.</param>
/// <param name="cores">Hardware threads of the machine.</param>
/// <param name="memory">Bytes of memory of the machine.</param>
public sealed class ProjectedScenario(LoadedScenario scenario, string costs, int cores, long memory)
{
    /// <summary>ID of the host.</summary>
    public const string HostId = "this-machine";

    /// <summary>One-way latency of loopback. A guess.</summary>
    internal const double LoopbackMicroseconds = 10;

    /// <summary>Bandwidth of loopback. A guess.</summary>
    internal const double LoopbackGbps = 25;

    /// <summary>The smallest quota of a control group.</summary>
    private const double CoresMin = 0.01;

    private const string FileName = "projected.yaml";

    /// <summary>The cluster that it runs on; null for this machine. Several hosts take the place of the machine.</summary>
    public MeasuredCluster? Cluster { get; init; }

    /// <summary>Whether nodes are apart on a network, real or emulated, so that finality depends on where the leader is.</summary>
    internal bool HasDistances => Experiment.Live.EmulateNetwork || Hosts is not null;

    /// <summary>The slowdown of a run on emulated hardware, which is projected at full size; null for other runs.</summary>
    internal double? EmulatedSlowdown => Experiment.Live.EmulateHardware ? Experiment.Live.Slowdown : null;

    /// <summary>The host whose cores the load drivers use; null if they are on several machines.</summary>
    internal string? DriverHost => Hosts is { } hosts ? hosts.DriverHost : HostId;

    private ProjectedHosts? Hosts => Cluster is { Hosts.Count: > 1 } ? new ProjectedHosts(scenario, Cluster) : null;

    /// <summary>With its own name, a run of the scenario does not replace the result that holds it. Names have at most 100
    /// characters.</summary>
    private string Name => $"{Experiment.Name[..Math.Min(Experiment.Name.Length, 90)]}-projected";

    private ExperimentDefinition Experiment => scenario.Experiment;

    /// <summary>Reads the scenario.</summary>
    /// <param name="cpuFactor">Multiplies all CPU costs of the table; above 0.</param>
    /// <exception cref="LiveRunException">The cost table cannot be read.</exception>
    public ScenarioReading Read(double cpuFactor = 1) => Read(costs, cpuFactor);

    /// <summary>Reads the scenario with work that takes no time, so that only timers and the network delay a transaction.</summary>
    internal ScenarioReading ReadWithoutCosts() => Read("free", 1);

    private ScenarioReading Read(string table, double cpuFactor)
    {
        string[] changes =
        [
            $"name={Name}", $"costs='{table.Replace("'", "''", StringComparison.Ordinal)}'",
            Invariant($"machine.coreSpeed={1 / cpuFactor:0.####}"), Invariant($"machine.cryptoSpeed={1 / cpuFactor:0.####}"),
            "runtime.pauses=none", .. Experiment.Live.EmulateHardware ? AtFullSize() : AsItRuns(),
        ];
        // The resolved text has the faults that `chaos` drew. Drawn for the changed deployment, they could be others.
        ScenarioReading reading = ScenarioReader.ReadText(scenario.Reading.ResolvedYaml, FileName, changes);
        if (reading.IsValid)
            return reading;
        // The user wrote none of these overrides, so an error in one has no place that they would know.
        ScenarioError error = reading.Errors[0];
        string cause = error.File.StartsWith("--set", StringComparison.Ordinal) ? error.Message : $"{error}";
        throw new LiveRunException($"--compare: the scenario cannot be projected with this cost table: {cause}") { IsRefusal = true };
    }

    private string[] AsItRuns() =>
    [
        "runtime.start=cold", .. DriverHost is null ? (string[])[] : [$"workload.client.host={DriverHost}"],
        Invariant($"live={{slowdown: {Experiment.Live.Slowdown}}}"),
        .. Experiment.Live.EmulateNetwork ? ["live.emulateNetwork=true"] : Loopback(), .. Hosts?.Changes() ?? OneHost(), .. Placement(),
    ];

    /// <summary>Emulated hardware stands for the design itself, so only its cores come from this machine. The disks come from the
    /// scenario's own cost table, and what the kernel does for them counts against no budget.</summary>
    private string[] AtFullSize()
    {
        var disk = DiskModel.Of(Experiment.Costs);
        static string Limit(double value, string unit) => double.IsFinite(value) ? Invariant($"{value:0.###}{unit}") : "unlimited";
        return
        [
            "live={slowdown: 1}", "costs.hostPerRead=0ns", "costs.hostPerWrittenByte=0ns",
            $"costs.diskBandwidth={Limit(disk.Writes.BytesPerSecond, "B/s")}",
            $"costs.diskReadBandwidth={Limit(disk.Reads.BytesPerSecond, "B/s")}",
            $"costs.diskReadIops={Limit(disk.ReadIops, "/s")}", $"costs.diskQueueDepth={Limit(disk.QueueDepth, "")}",
            $"costs.diskReadLatency={disk.ReadLatency}", $"costs.diskSyncLatency={disk.SyncLatency}",
        ];
    }

    /// <summary>An emulated network and faults refer to the hosts of the scenario.</summary>
    private bool KeepsHosts => Experiment.Live.EmulateNetwork || (Experiment.Faults.Count > 0 && Experiment.Deployment.Hosts.Count > 0);

    private IEnumerable<string> OneHost()
    {
        IReadOnlyList<Host> hosts = Experiment.Deployment.Hosts;
        string address = KeepsHosts && hosts is [{ Address: { } first }, ..] ? $", address: {Beside(first)}" : "";
        string host = Invariant($"{{id: {HostId}, cores: {cores}, memory: {memory}B{address}}}");
        yield return KeepsHosts ? Invariant($"deployment.hosts[{hosts.TakeWhile(h => h.Id != HostId).Count()}]={host}")
            : $"deployment.hosts=[{host}]";
        for (int i = 0; KeepsHosts && !Experiment.Live.EmulateNetwork && i < hosts.Count; i++)
            yield return Invariant($"deployment.hosts[{i}].nic=unlimited");

        // All hosts have an address, or none does, and all or none are on loopback. A simulation does not use them.
        static string Beside(string other) =>
            other.StartsWith("127.", StringComparison.Ordinal) || other == "localhost" ? "127.255.255.254" : HostId;
    }

    private IEnumerable<string> Placement()
    {
        yield return "deployment.infrastructure=[]";
        yield return "deployment.quotaPeriod=100ms";
        int first = 0;
        foreach ((int group, int size) in scenario.Reading.ContainerGroups.Index())
        {
            Container container = Experiment.Deployment.Containers[first];
            first += size;
            string path = Invariant($"deployment.containers[{group}]");
            (string id, int hostCores, long hostMemory) = Hosts?.MachineOf(container) is { } machine
                ? (machine.Id!, machine.Environment.Cores, machine.Memory) : (HostId, cores, memory);
            yield return $"{path}.host={id}";
            yield return $"{path}.cpuLimit=quota";
            yield return Invariant($"{path}.cores={Math.Max(CoresMin, Experiment.Live.CoresOf(container, hostCores)):0.######}");
            if (container.Memory.Bytes > hostMemory)
                yield return Invariant($"{path}.memory={hostMemory}B");
            foreach (string place in Hosts?.Place(path, container) ?? [])
                yield return place;
            if (Hosts is null && (KeepsHosts || container.NetworkHost is not null))
                yield return $"{path}.networkHost={(KeepsHosts ? container.HostOnNetwork ?? Container.NoHost : HostId)}";
        }
    }

    /// <summary>A slowdown stretches the network of a scenario, but not real loopback. These values cancel it.</summary>
    private string[] Loopback()
    {
        double slowdown = Experiment.Live.Slowdown;
        string latency = Invariant($"latency: {LoopbackMicroseconds * 1e3 / slowdown:0}ns");
        return
        [
            Invariant($"network.local={{{latency}, bandwidth: {LoopbackGbps * slowdown:0.###}Gbps}}"),
            $"network.default={{{latency}}}", "network.nic=unlimited", "network.links=[]", "workload.client.latency=0ms",
        ];
    }
}
