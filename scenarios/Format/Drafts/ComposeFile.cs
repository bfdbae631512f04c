using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Units;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>Reads the services of a Docker Compose file as containers of a scenario.</summary>
public static partial class ComposeFile
{
    private const double CoresUnstated = 2;
    private const int ReplicasMax = 1_000;

    private static readonly ByteCount MemoryUnstated = new(2_000_000_000);

    /// <summary>Software that runs beside a ledger, by a part of the image's name.</summary>
    private static readonly string[] Infrastructure =
    [
        "postgres", "mysql", "mariadb", "redis", "valkey", "mongo", "memcached", "kafka", "zookeeper", "rabbitmq", "nats", "nginx",
        "traefik", "haproxy", "caddy", "envoy", "prometheus", "grafana", "loki", "jaeger", "otel", "minio", "elasticsearch", "kibana",
        "vault", "consul",
        "etcd", "adminer",
    ];

    private static readonly (NodeRole Role, string[] Words)[] Roles =
    [
        (NodeRole.Validator, ["valid", "consensus", "order", "raft", "leader"]),
        (NodeRole.Business, ["business", "api", "gateway", "rpc", "admission", "entry"]),
        (NodeRole.Slim, ["slim", "archive", "observer", "reader", "index"]),
    ];

    /// <summary>Reads a file.</summary>
    /// <param name="text">Its content.</param>
    /// <param name="path">Its path, for error messages.</param>
    /// <param name="name">Name of the scenario.</param>
    /// <param name="rate">Offered load, transactions per second.</param>
    /// <param name="errors">All errors; empty if there is a scenario.</param>
    /// <returns>The scenario; null on errors.</returns>
    public static ScenarioDraft? Read(string text, string path, string name, double rate, out IReadOnlyList<ScenarioError> errors)
    {
        List<ScenarioError> found = [];
        errors = found;
        YamlStream stream = [];
        try
        {
            // Compose files share settings with anchors and `<<`, which scenarios do not support.
            stream.Load(new MergingParser(new Parser(new StringReader(text))));
        }
        catch (YamlException problem)
        {
            found.Add(new ScenarioError(path, (int)problem.Start.Line, (int)problem.Start.Column, "", $"no YAML: {problem.Message}"));
            return null;
        }
        if (Inner((stream.Documents.FirstOrDefault()?.RootNode) as YamlMappingNode, "services") is not { Children.Count: > 0 } all)
        {
            found.Add(new ScenarioError(path, 0, 0, "services", "no services were found; a Docker Compose file was expected"));
            return null;
        }
        List<Service> services =
            [.. all.Children.Select(e => Read(((YamlScalarNode)e.Key).Value ?? "", e.Value as YamlMappingNode, Refuse))];
        return found.Count > 0 ? null : Draft(services, path, name, rate);

        void Refuse(YamlNode at, string key, string message) =>
            found.Add(new ScenarioError(path, (int)at.Start.Line, (int)at.Start.Column, key, message));
    }

    private static ScenarioDraft Draft(List<Service> services, string path, string name, double rate)
    {
        string[] beside = [.. services.Where(s => s.IsInfrastructure).Select(s => s.Name)];
        List<Service> nodes = services.FindAll(s => !s.IsInfrastructure);
        // Without any name that tells, the services are the machines that somebody wants to order transactions.
        NodeRole otherwise = nodes.Exists(s => RoleOf(s.Name) == NodeRole.Validator) ? NodeRole.Business : NodeRole.Validator;
        List<ContainerDraft> containers = [.. nodes.GroupBy(s => (Role: RoleOf(s.Name) ?? otherwise, s.Cores, s.Memory)).Select(g =>
            new ContainerDraft(g.Key.Role, Math.Min(ReplicasMax, g.Sum(s => s.Replicas)), g.Key.Cores ?? CoresUnstated,
                g.Key.Memory ?? MemoryUnstated, Origin([.. g])))];
        foreach (NodeRole needed in (NodeRole[])[NodeRole.Validator, NodeRole.Business])
        {
            if (!containers.Exists(c => c.Role == needed))
                containers.Add(new(needed, needed == NodeRole.Validator ? 4 : 1, CoresUnstated, MemoryUnstated,
                    "added: a network needs them"));
        }
        List<string> remarks = [$"Made from {Path.GetFileName(path)}. Check the roles, and every number that is called a guess."];
        if (beside.Length > 0)
            remarks.Add($"Left out, because they run beside the ledger: {string.Join(", ", beside)}.");
        return new ScenarioDraft(name, [.. containers.OrderBy(c => c.Role)], rate) { Remarks = remarks };
    }

    private static string Origin(IReadOnlyList<Service> services)
    {
        string names = services.Count <= 3
            ? string.Join(", ", services.Select(s => s.Name)) : $"{services[0].Name} to {services[^1].Name}";
        string[] guesses =
        [
            .. services.Any(s => RoleOf(s.Name) is null) ? ["role"] : Array.Empty<string>(),
            .. services[0].Cores is null ? ["cores"] : Array.Empty<string>(),
            .. services[0].Memory is null ? ["memory"] : Array.Empty<string>(),
        ];
        return guesses.Length == 0 ? names : $"{names}; {string.Join(" and ", guesses)} guessed";
    }

    private static NodeRole? RoleOf(string service)
    {
        foreach ((NodeRole role, string[] words) in Roles)
        {
            if (words.Any(w => service.Contains(w, StringComparison.OrdinalIgnoreCase)))
                return role;
        }
        return null;
    }

    private static Service Read(string written, YamlMappingNode? service, Action<YamlNode, string, string> refuse)
    {
        string name = PrintableName().Replace(written, "-");
        string path = $"services.{name}";
        YamlMappingNode? limits = Inner(Inner(Inner(service, "deploy"), "resources"), "limits");
        string image = Scalar(service, "image")?.Value ?? name;
        YamlScalarNode? replicas = Scalar(Inner(service, "deploy"), "replicas") ?? Scalar(service, "scale");
        return new Service(
            name,
            (int)(Number(replicas, $"{path}.deploy.replicas", 1, ReplicasMax, refuse) ?? 1),
            Number(Scalar(limits, "cpus") ?? Scalar(service, "cpus"), $"{path}.cpus", 0.01, 4_096, refuse),
            Memory(Scalar(limits, "memory") ?? Scalar(service, "mem_limit"), path, refuse),
            Infrastructure.Any(i => image.Contains(i, StringComparison.OrdinalIgnoreCase)));
    }

    private static YamlMappingNode? Inner(YamlMappingNode? map, string key) => Child(map, key) as YamlMappingNode;

    private static YamlScalarNode? Scalar(YamlMappingNode? map, string key) => Child(map, key) as YamlScalarNode;

    private static YamlNode? Child(YamlMappingNode? map, string key) =>
        map is not null && map.Children.TryGetValue(new YamlScalarNode(key), out YamlNode? found) ? found : null;

    private static double? Number(YamlScalarNode? node, string path, double min, double max, Action<YamlNode, string, string> refuse)
    {
        if (node is null || IsVariable(node))
            return null;
        if (double.TryParse(node.Value, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double value)
            && value >= min && value <= max)
            return value;
        refuse(node, path, string.Create(CultureInfo.InvariantCulture, $"a number from {min} to {max} was expected"));
        return null;
    }

    /// <summary>Reads a size of Docker Compose: a number and b, k, m or g, in powers of 1024.</summary>
    private static ByteCount? Memory(YamlScalarNode? node, string path, Action<YamlNode, string, string> refuse)
    {
        if (node is null || IsVariable(node))
            return null;
        Match size = Size().Match(node.Value ?? "");
        if (!size.Success)
        {
            refuse(node, $"{path}.memory", "a size such as 512m or 2g was expected");
            return null;
        }
        double factor = size.Groups["unit"].Value.ToLowerInvariant() switch { "k" => 1 << 10, "m" => 1 << 20, "g" => 1 << 30, _ => 1 };
        return new ByteCount((long)(double.Parse(size.Groups["number"].ValueSpan, CultureInfo.InvariantCulture) * factor));
    }

    /// <summary>Whether a value is set outside the file.</summary>
    private static bool IsVariable(YamlScalarNode node) => node.Value?.Contains("${", StringComparison.Ordinal) ?? true;

    [GeneratedRegex(@"^\s*(?<number>[0-9]{1,15}(\.[0-9]{1,9})?)\s*(?<unit>[kmg]?)b?\s*$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex Size();

    [GeneratedRegex("[^A-Za-z0-9._-]", RegexOptions.CultureInvariant, 1_000)]
    private static partial Regex PrintableName();

    private sealed record Service(string Name, int Replicas, double? Cores, ByteCount? Memory, bool IsInfrastructure);
}
