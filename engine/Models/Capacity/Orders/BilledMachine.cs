using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>A host, or a container that has a machine to itself.</summary>
/// <param name="Id">The ID of either.</param>
/// <param name="Host">The host; null for a container.</param>
/// <param name="Containers">Its containers.</param>
/// <param name="Services">The names of what else it runs.</param>
public sealed record BilledMachine(string Id, Host? Host, IReadOnlyList<Container> Containers, IReadOnlyList<string> Services)
{
    /// <summary>Who pays for it; null if nobody is named, or several share it.</summary>
    public string? Organisation => Host?.Organisation ?? Common(c => c.Organisation);

    /// <summary>Its zone; null if none is stated.</summary>
    public string? Zone => Host?.Zone ?? Common(c => c.Zone);

    /// <summary>Its region; null if none is stated.</summary>
    public string? Region => Host?.Region ?? Common(c => c.Region);

    /// <summary>What it runs, such as "validator + 2 business".</summary>
    public string Runs => string.Join(" + ", Containers.SelectMany(c => c.Nodes).CountBy(node => node.Role).OrderBy(role => role.Key)
        .Select(role => Nodes(role.Key, role.Value)).Concat(Services.Select(Service).Distinct()).DefaultIfEmpty("nothing"));

    /// <summary>The machines of a deployment: its hosts, then the containers without one.</summary>
    public static IEnumerable<BilledMachine> AllOf(Deployment deployment) => deployment.Hosts
        .Select(host => new BilledMachine(host.Id, host, [.. deployment.Containers.Where(c => c.Host == host.Id)],
            [.. deployment.Infrastructure.Where(r => r.Host == host.Id).Select(r => r.Name)]))
        .Concat(deployment.Containers.Where(c => c.Host is null).Select(c => new BilledMachine(c.Id, null, [c], [])));

    private static string Nodes(NodeRole role, int count) => (role, count) switch
    {
        (_, 1) => role.ToString().ToLowerInvariant(),
        (NodeRole.Validator, _) => $"{count} validators",
        _ => $"{count} {Nodes(role, 1)}",
    };

    private static string Service(string name) => name switch
    {
        ClientTraffic.GatewayName => "gateway",
        "prometheus" or "grafana" => "monitoring",
        _ => name,
    };

    private string? Common(Func<Container, string?> site) => Containers.Select(site).Distinct().ToList() is [var only] ? only : null;
}
