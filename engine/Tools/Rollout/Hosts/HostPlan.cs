using System.Net;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Services;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>What one host with an address runs.</summary>
/// <param name="Experiment">The experiment.</param>
/// <param name="Id">ID of the host.</param>
/// <param name="Address">Its IPv4 address or DNS name.</param>
/// <param name="Containers">Its containers, in deployment order.</param>
/// <param name="AllNodes">The nodes of all hosts, each at the address of its host.</param>
/// <param name="HasMonitoring">Whether it runs monitoring and the gateway; exactly one host does.</param>
/// <param name="Servers">The servers that the nodes of all hosts use.</param>
internal sealed record HostPlan(
    ExperimentDefinition Experiment, string Id, string Address, IReadOnlyList<PlacedContainer> Containers,
    IReadOnlyList<PlannedAddress> AllNodes, bool HasMonitoring, ServicePlan Servers)
{
    /// <summary>The servers that it runs.</summary>
    public IReadOnlyList<StartedService> Started => [.. Servers.Started.Where(s => s.Host == Id)];

    /// <summary>Whether it gets the token and certificates: it does if it has nodes or the gateway.</summary>
    public bool NeedsGuards => HasMonitoring || Containers.Count > 0;

    /// <summary>The token, certificates and passwords that it needs. It gets no others.</summary>
    public IReadOnlyList<CredentialFile> Credentials =>
    [
        .. NeedsGuards ? CredentialFile.OfNodes(Experiment.Live) : [],
        .. Servers.Passwords.Where(
            p => Started.Any(s => s.Name == p.Service) || Containers.Any(c => p.Containers.Contains(c.Container.Id))),
    ];

    /// <summary>Its folder within the rollout.</summary>
    public string Folder => $"hosts/{Id}";

    /// <summary>Where the start script puts the files that systemd units read.</summary>
    public string InstalledFolder => $"/etc/aurigraph/{Experiment.Name}/{Id}";

    /// <summary>Whether the address is a name, which only the host itself can turn into an address to listen on.</summary>
    public bool IsNamed => !IPAddress.TryParse(Address, out _);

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
        string monitor = ReservedFor(deployment, "prometheus") ?? ReservedFor(deployment, "haproxy") ?? deployment.Hosts[0].Id;
        return [.. deployment.Hosts
            .Select(h => new HostPlan(experiment, h.Id, real[h.Id], Place(h, nodes), nodes, h.Id == monitor, servers))
            .Where(p => p.HasMonitoring || p.Containers.Count > 0 || p.Started.Count > 0)];
    }

    private static string? ReservedFor(Deployment deployment, string service) =>
        deployment.Infrastructure.FirstOrDefault(r => r.Name == service)?.Host;

    private static List<PlacedContainer> Place(Host host, List<PlannedAddress> nodes)
    {
        List<PlacedContainer> placed = [];
        int pinned = 0;
        foreach (IGrouping<string, PlannedAddress> own in nodes.Where(n => n.Container.Host == host.Id).GroupBy(n => n.Container.Id))
        {
            Container container = own.First().Container;
            int count = container.HasQuota ? 0 : container.WholeCores;
            string? cores = count switch { 0 => null, 1 => Invariant($"{pinned}"), _ => Invariant($"{pinned}-{pinned + count - 1}") };
            placed.Add(new PlacedContainer(container, [.. own], cores));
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
internal sealed record PlacedContainer(Container Container, IReadOnlyList<PlannedAddress> Nodes, string? PinnedCores);
