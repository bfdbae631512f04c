using Aurigraph.Experiment;
using Aurigraph.Live.Runs;
using Aurigraph.Scenarios;
using static System.FormattableString;

namespace Aurigraph.Runs.Projection;

/// <summary>A scenario as a live run executes it on one machine: one host, the quotas of the run, loopback, processes that start cold, and
/// the load driver beside them. It is made of scenario keys alone, so that <c>run</c> can repeat its simulation.</summary>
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
            "runtime.start=cold", "runtime.pauses=none", $"workload.client.host={HostId}",
            Invariant($"live={{slowdown: {Experiment.Live.Slowdown}}}"),
            .. Placement(), .. Experiment.Live.EmulateNetwork ? ["live.emulateNetwork=true"] : Loopback(),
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

    private IEnumerable<string> Placement()
    {
        Deployment deployment = Experiment.Deployment;
        // An emulated network and faults refer to the hosts of the scenario.
        bool keepsHosts = Experiment.Live.EmulateNetwork || (Experiment.Faults.Count > 0 && deployment.Hosts.Count > 0);
        string host = Invariant($"{{id: {HostId}, cores: {cores}, memory: {memory}B}}");
        yield return keepsHosts
            ? Invariant($"deployment.hosts[{deployment.Hosts.TakeWhile(h => h.Id != HostId).Count()}]={host}")
            : $"deployment.hosts=[{host}]";
        for (int i = 0; keepsHosts && !Experiment.Live.EmulateNetwork && i < deployment.Hosts.Count; i++)
            yield return Invariant($"deployment.hosts[{i}].nic=unlimited");
        yield return "deployment.infrastructure=[]";
        yield return "deployment.quotaPeriod=100ms";
        int first = 0;
        foreach ((int group, int size) in scenario.Reading.ContainerGroups.Index())
        {
            Container container = deployment.Containers[first];
            first += size;
            string path = Invariant($"deployment.containers[{group}]");
            yield return $"{path}.host={HostId}";
            yield return $"{path}.cpuLimit=quota";
            yield return Invariant($"{path}.cores={Math.Max(CoresMin, Experiment.Live.CoresOf(container, cores)):0.######}");
            if (container.Memory.Bytes > memory)
                yield return Invariant($"{path}.memory={memory}B");
            if (keepsHosts || container.NetworkHost is not null)
                yield return $"{path}.networkHost={(keepsHosts ? container.HostOnNetwork ?? Container.NoHost : HostId)}";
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
