using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks the services and the gRPC ports in <c>live</c>.</summary>
internal static class ServiceSettingChecks
{
    private const int LastPort = 65_535;

    /// <summary>Adds an error for each problem.</summary>
    public static void Run(KeyValues root, KeyValues live, Deployment deployment, ReadContext context)
    {
        List<Ports> taken = [.. PortsOfNodes(live, deployment)];
        if (root.TryGet(ScenarioKeys.Workload, out KeyValues? workload) && workload.TryGet(WorkloadKeys.SubmitTo, out SubmitTarget target)
            && live.TryGet(ServiceKeys.GrpcPort, out int first))
            Grpc(live, first, [.. deployment.Nodes(target.Role)], taken, context);
        foreach (Key<KeyValues> key in (Key<KeyValues>[])[ServiceKeys.Postgres, ServiceKeys.Redis, ServiceKeys.Jaeger])
        {
            if (live.TryGet(key, out KeyValues? service) && service.TryGet(ServiceKeys.At, out string? at))
                Address(service, PortsOf(at, 1, $"`{live.PathOf(key)}`"), taken, context);
        }
        if (live.TryGet(ServiceKeys.Postgres, out KeyValues? postgres))
            Exporter(live, postgres, deployment, context);
    }

    private static void Exporter(KeyValues live, KeyValues postgres, Deployment deployment, ReadContext context)
    {
        NodeId[] able = [.. PostgresSettings.Archivists(deployment)];
        string remedy = able.Length > 0 ? $"name one such as `{able[0]}`" : "add a slim node with `follow: full`";
        if (!postgres.TryGet(ServiceKeys.Exporter, out string? name))
        {
            if (able.Length == 0)
                context.Errors.Add(live.At(ServiceKeys.Postgres), live.PathOf(ServiceKeys.Postgres),
                    $"only a slim node that receives bodies can export, and the deployment has none; {remedy}");
            return;
        }
        string? problem = !NodeId.TryParse(name, out NodeId node) || !deployment.AllNodes.Contains(node) ? "is not a node of the deployment"
            : node.Role != NodeRole.Slim ? "keeps no archive" : able.Contains(node) ? null : "receives no bodies";
        if (problem is not null)
            context.Errors.Add(postgres.At(ServiceKeys.Exporter), postgres.PathOf(ServiceKeys.Exporter),
                $"`{name}` {problem}, and only a slim node that receives bodies can export; {remedy}");
    }

    private static void Address(KeyValues service, Ports port, List<Ports> taken, ReadContext context)
    {
        string? problem = port.First is < 1 or > LastPort ? $"the port must be from 1 to {LastPort}"
            : taken.Find(port.Overlaps) is { } other ? $"port {port.First} belongs to {other.Owner}; give one of them another port" : null;
        if (problem is not null)
            context.Errors.Add(service.At(ServiceKeys.At), service.PathOf(ServiceKeys.At), problem);
        taken.Add(port);
    }

    private static void Grpc(KeyValues live, int first, NodeId[] admitting, List<Ports> taken, ReadContext context)
    {
        ILookup<NodeId, Ports> nodes = taken.ToLookup(p => p.Node);
        Ports[] ports = [.. admitting.Select((n, i) => new Ports(nodes[n].FirstOrDefault()?.Host ?? "", first + i, 1, $"the gRPC of {n}"))];
        string? problem = first + ports.Length - 1 > LastPort
            ? $"the gRPC ports of {ports.Length} admitting nodes do not fit between {first} and {LastPort}; use a lower port"
            : ports.Select(p => taken.Find(p.Overlaps) is { } other
                ? $"the admitting nodes get the ports {first} to {first + ports.Length - 1}, but {p.First} belongs to {other.Owner}; "
                    + "choose a range that is free" : null).FirstOrDefault(p => p is not null);
        if (problem is not null)
            context.Errors.Add(live.At(ServiceKeys.GrpcPort), live.PathOf(ServiceKeys.GrpcPort), problem);
        taken.AddRange(ports);
    }

    private static IEnumerable<Ports> PortsOfNodes(KeyValues live, Deployment deployment)
    {
        if (!live.TryGet(LiveKeys.BasePort, out int first) || !live.TryGet(LiveKeys.Listen, out string? listen))
            return [];
        Dictionary<string, string> stated = [];
        foreach (ListItem<KeyValues> item in live.Readable(LiveKeys.Addresses))
        {
            if (item.Value.TryGet(LiveKeys.Node, out string? name) && item.Value.TryGet(LiveKeys.At, out string? at))
                stated[name] = at;
        }
        return deployment.AllNodes.Select((node, i) => PortsOf(
            stated.GetValueOrDefault(node.ToString(), $"{listen}:{first + (i * LiveSettings.PortsPerNode)}"), LiveSettings.PortsPerNode,
            node.ToString()) with
        {
            Node = node,
        });
    }

    private static Ports PortsOf(string address, int count, string owner)
    {
        int colon = address.LastIndexOf(':');
        string host = address[..colon].Trim('[', ']');
        return new Ports(host is "0.0.0.0" or "::" or "localhost" ? "127.0.0.1" : host,
            int.Parse(address[(colon + 1)..], CultureInfo.InvariantCulture), count, owner);
    }

    /// <summary>Neighbouring ports on a machine. Two names may mean one machine, but only equal ones are known to.</summary>
    private sealed record Ports(string Host, int First, int Count, string Owner)
    {
        public NodeId Node { get; init; }

        public bool Overlaps(Ports other) => First < other.First + other.Count && other.First < First + Count && Host == other.Host;
    }
}
