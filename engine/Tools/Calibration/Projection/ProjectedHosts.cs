using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Hosts.Links;
using static System.FormattableString;

namespace Aurigraph.Calibration.Projection;

/// <summary>The keys that put a scenario on the measured hosts of a cluster. Hosts that are one machine share the cores and the disk of the
/// first of them, and keep their places on the network.</summary>
/// <param name="scenario">The user's scenario, with containers on several hosts.</param>
/// <param name="cluster">Its hosts.</param>
internal sealed class ProjectedHosts(LoadedScenario scenario, MeasuredCluster cluster)
{
    private ExperimentDefinition Experiment => scenario.Experiment;

    /// <summary>The host whose cores all load drivers use; null if they are on several machines.</summary>
    public string? DriverHost => Experiment.Deployment.Containers.Where(c => c.Role == Experiment.Workload.SubmitTo)
        .Select(c => MachineOf(c).Id).Distinct().ToArray() is [var only] ? only : null;

    /// <summary>The machine that a container runs on.</summary>
    public HostMachine MachineOf(Container container) => cluster.Hosts.First(h => h.Hardware == HostOf(container).Hardware);

    /// <summary>The overrides for hosts and network.</summary>
    public IEnumerable<string> Changes()
    {
        bool isEmulated = Experiment.Live.EmulateNetwork;
        foreach ((int i, Host stated) in Experiment.Deployment.Hosts.Index())
        {
            if (cluster.Hosts.FirstOrDefault(h => h.Id == stated.Id) is not { } real)
                continue;
            string nic = !isEmulated ? $", nic: {cluster.Links.NicOf(stated.Id, Experiment.Live.Slowdown)}"
                : stated.Nic is { IsUnlimited: false } own
                    ? Invariant($", nic: {own.BitsPerSecond * Experiment.Live.Slowdown / 1e6:0.###}Mbps")
                : stated.Nic is null ? "" : ", nic: unlimited";
            yield return Invariant(
                $"deployment.hosts[{i}]={{id: {stated.Id}, cores: {real.Environment.Cores}, memory: {real.Memory}B{nic}}}");
        }
        // All hosts have an address, or none does.
        foreach ((int i, Host unused) in Experiment.Deployment.Hosts.Index().Where(h => cluster.Hosts.All(r => r.Id != h.Item.Id)))
            yield return Invariant($"deployment.hosts[{i}]={{id: {unused.Id}, cores: {unused.Cores}, memory: {unused.Memory.Bytes}B}}");
        if (isEmulated)
            yield break;
        (string usual, IReadOnlyList<string> links) = cluster.Links.Network(RegionOf, Experiment.Live.Slowdown);
        yield return $"network.default={usual}";
        yield return $"network.links=[{string.Join(", ", links)}]";
    }

    /// <summary>The overrides that keep a group of containers in its place on the network.</summary>
    /// <param name="path">The path of the group.</param>
    /// <param name="container">Its first container.</param>
    public IEnumerable<string> Place(string path, Container container) => Experiment.Live.EmulateNetwork
        ? [$"{path}.networkHost={container.HostOnNetwork ?? Container.NoHost}"]
        : [$"{path}.networkHost={container.Host}", $"{path}.region={RegionOf(container.Host!)}"];

    private HostMachine HostOf(Container container) => cluster.Hosts.First(h => h.Id == container.Host);

    /// <summary>A stated region stays, because faults may name it.</summary>
    private string RegionOf(string host) =>
        Experiment.Deployment.Containers.First(c => c.Host == host).Region ?? MeasuredLinks.RegionOf(host);
}
