using Aurigraph.Experiment;
using Aurigraph.Rollout.Hosts;

namespace Aurigraph.Rollout.Gateway;

/// <summary>A gateway on a host with an address, and where it listens.</summary>
/// <param name="Host">ID of the host.</param>
/// <param name="Address">The address of the host.</param>
/// <param name="Private">Where all its ports listen: an address of loopback.</param>
/// <param name="IsOpen">Whether its ports for clients also listen on <paramref name="Address"/>. They do if submitting needs a
/// token.</param>
/// <param name="ScrapedFrom">The address of the host of Prometheus; null if that is its own host.</param>
internal sealed record PlacedGateway(string Host, string Address, string Private, bool IsOpen, string? ScrapedFrom)
{
    /// <summary>The addresses on which clients reach it.</summary>
    public IEnumerable<string> ForClients => IsOpen && !IsPrivate ? [Private, Address] : [Private];

    /// <summary>Whether anything of it listens on the address of its host.</summary>
    public bool UsesAddress => IsOpen || ScrapedFrom is not null;

    /// <summary>Host and port where Prometheus reads its metrics.</summary>
    public string MetricsAt => ScrapedFrom is null ? $"{Private}:{GatewayPorts.Statistics}" : $"{Address}:{GatewayPorts.Metrics}";

    private bool IsPrivate => Address == Private || Address.Equals("localhost", StringComparison.OrdinalIgnoreCase);

    /// <summary>The gateways of an experiment as it is rolled out: those that it places, or else one beside the monitoring. Empty if the
    /// hosts have no addresses.</summary>
    public static IReadOnlyList<PlacedGateway> Of(ExperimentDefinition experiment)
    {
        Deployment deployment = experiment.Deployment;
        if (!deployment.Hosts.Any(h => h.Address is not null))
            return [];
        Host monitor = HostPlan.MonitorOf(deployment);
        List<Host> hosts = [.. deployment.Hosts.Where(h => deployment.Gateways.Any(g => g.Host == h.Id)).DefaultIfEmpty(monitor)];
        // Hosts with addresses of loopback are one machine, where several gateways cannot share a port of 127.0.0.1.
        bool shareMachine = hosts.Count > 1 && NodeAddress.IsLoopback(monitor.Address!);
        return [.. hosts.Select(host => new PlacedGateway(host.Id, host.Address!, shareMachine ? host.Address! : HostFiles.Loopback,
            IsOpen: experiment.Live.Token is not null, ScrapedFrom: host.Id == monitor.Id ? null : monitor.Address))];
    }
}
