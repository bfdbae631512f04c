using System.Net;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Services;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>What one host with an address runs.</summary>
/// <param name="Experiment">The experiment.</param>
/// <param name="Id">ID of the host.</param>
/// <param name="Address">Its IPv4 address or DNS name.</param>
/// <param name="Containers">Its containers, in deployment order.</param>
/// <param name="AllNodes">The nodes of all hosts, each at the address of its host.</param>
/// <param name="HasMonitoring">Whether it runs Prometheus and Grafana; exactly one host does.</param>
/// <param name="Servers">The servers that the nodes of all hosts use.</param>
/// <param name="Gateways">The gateways of all hosts; at least one.</param>
/// <param name="Disks">Its disks with data of nodes.</param>
/// <param name="Contents">What nodes will store on those disks.</param>
/// <param name="Buffers">The TCP buffers that its nodes need; null if the defaults are enough.</param>
internal sealed record HostPlan(
    ExperimentDefinition Experiment, string Id, string Address, IReadOnlyList<PlacedContainer> Containers,
    IReadOnlyList<PlannedAddress> AllNodes, bool HasMonitoring, ServicePlan Servers, IReadOnlyList<PlacedGateway> Gateways,
    IReadOnlyList<DataDisk> Disks, DiskContents Contents, TcpBuffers? Buffers)
{
    /// <summary>Its gateway; null if it has none.</summary>
    public PlacedGateway? Gateway => Gateways.FirstOrDefault(g => g.Host == Id);

    /// <summary>The servers that it runs.</summary>
    public IReadOnlyList<StartedService> Started => [.. Servers.Started.Where(s => s.Host == Id)];

    /// <summary>Whether it gets a certificate: it does if it has nodes or a gateway.</summary>
    public bool NeedsGuards => Gateway is not null || Containers.Count > 0;

    /// <summary>The token, certificates and passwords that it needs. It gets no others.</summary>
    public IReadOnlyList<CredentialFile> Credentials =>
    [
        .. Servers.Credentials.Intersect([
            .. Containers.SelectMany(c => Servers.CredentialsOf(c.Container)), .. Started.SelectMany(Servers.CredentialsOf),
            .. Gateway is null ? [] : CredentialFile.OfGateway(Experiment)]),
    ];

    /// <summary>Its folder within the rollout.</summary>
    public string Folder => $"hosts/{Id}";

    /// <summary>Where the start script puts the files that systemd units read.</summary>
    public string InstalledFolder => $"/etc/aurigraph/{Experiment.Name}/{Id}";

    /// <summary>The name of its Compose project.</summary>
    public string Project => NameOf(Id);

    /// <summary>Whether the address is a name, which only the host itself can turn into an address to listen on.</summary>
    public bool IsNamed => !IPAddress.TryParse(Address, out _);

    /// <summary>The name of a unit, a data folder or a project, which tells it from those of other networks.</summary>
    public string NameOf(string id) => NameOf(Experiment, id);

    /// <summary>The host of Prometheus and Grafana, in a deployment with hosts.</summary>
    public static Host MonitorOf(Deployment deployment)
    {
        string? reserved = ReservedFor(deployment, "prometheus") ?? ReservedFor(deployment, ClientTraffic.GatewayName);
        return deployment.Hosts.First(h => reserved is null || h.Id == reserved);
    }

    /// <summary>The plans of all hosts that run something; empty if the hosts have no addresses.</summary>
    /// <exception cref="RolloutException">A container has no host, or a host has fewer cores than its containers pin.</exception>
    public static IReadOnlyList<HostPlan> Of(ExperimentDefinition experiment, IReadOnlyList<PlannedAddress> addresses, ServicePlan servers)
    {
        Deployment deployment = experiment.Deployment;
        var real = deployment.Hosts.Where(h => h.Address is not null).ToDictionary(h => h.Id, h => h.Address!);
        if (real.Count == 0)
            return [];
        if (deployment.Containers.FirstOrDefault(c => c.Host is null) is { } homeless)
            throw new RolloutException(
                $"{homeless.Id} has no host, so it has no address. Set `host` in every entry of `deployment.containers`.");
        List<PlannedAddress> nodes = [.. addresses.Select(a => a with { Host = real[a.Container.Host!] })];
        string monitor = MonitorOf(deployment).Id;
        IReadOnlyList<PlacedGateway> gateways = PlacedGateway.Of(experiment);
        var contents = new DiskContents(experiment);
        var buffers = TcpBuffers.Of(experiment);
        return [.. deployment.Hosts.Select(PlanOf).Where(p => p.HasMonitoring || p.NeedsGuards || p.Started.Count > 0)];

        HostPlan PlanOf(Host host)
        {
            List<DataDisk> disks = [.. DataDisk.Of(deployment, host)];
            return new HostPlan(experiment, host.Id, real[host.Id], Place(experiment, host, nodes, disks), nodes, host.Id == monitor,
                servers, gateways, disks, contents, disks.Count > 0 ? buffers : null);
        }
    }

    private static string? ReservedFor(Deployment deployment, string service) =>
        deployment.Infrastructure.FirstOrDefault(r => r.Name == service)?.Host;

    private static string NameOf(ExperimentDefinition experiment, string id) => $"aurigraph-{experiment.Name}-{id}";

    private static List<PlacedContainer> Place(ExperimentDefinition experiment, Host host, List<PlannedAddress> nodes, List<DataDisk> disks)
    {
        List<PlacedContainer> placed = [];
        int pinned = 0;
        foreach (IGrouping<string, PlannedAddress> own in nodes.Where(n => n.Container.Host == host.Id).GroupBy(n => n.Container.Id))
        {
            Container container = own.First().Container;
            int count = container.HasQuota ? 0 : container.WholeCores;
            string? cores = count switch { 0 => null, 1 => Invariant($"{pinned}"), _ => Invariant($"{pinned}-{pinned + count - 1}") };
            string? path = disks.First(d => d.Containers.Contains(container)).Path;
            placed.Add(new PlacedContainer(container, [.. own], cores, path is null ? null : $"{path}/{NameOf(experiment, container.Id)}"));
            pinned += count;
        }
        return pinned <= host.Cores ? placed : throw new RolloutException(
            Invariant($"The containers of `{host.Id}` pin {pinned} cores, but it has only {host.Cores}. ") +
            "In `deployment.containers`, give them fewer `cores`, move some to another `host`, or write `cpuLimit: quota`.");
    }
}

/// <summary>A container on its host.</summary>
/// <param name="Container">The container.</param>
/// <param name="Nodes">Its nodes.</param>
/// <param name="PinnedCores">The numbers of its cores, such as <c>4-7</c>; null if it has only a quota.</param>
/// <param name="DataFolder">Its folder under a data path, which is missing while the disk is not mounted; null without a data path.</param>
internal sealed record PlacedContainer(Container Container, IReadOnlyList<PlannedAddress> Nodes, string? PinnedCores, string? DataFolder);
