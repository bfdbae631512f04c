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

    /// <summary>Software that runs beside a ledger, by a word of the image's name.</summary>
    private static readonly string[] Infrastructure =
    [
        "postgres", "mysql", "mariadb", "redis", "valkey", "mongo", "memcached", "kafka", "zookeeper", "rabbitmq", "nats", "nginx",
        "traefik", "haproxy", "caddy", "envoy", "prometheus", "grafana", "loki", "jaeger", "otel", "minio", "elasticsearch", "kibana",
        "vault", "consul", "etcd", "adminer", "exporter", "alertmanager", "cadvisor", "postgresql", "mongodb", "jaegertracing",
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
        var parser = new Parser(new StringReader(text));
        try
        {
            stream.Load(parser);
        }
        catch (Exception problem) when (problem is YamlException or InvalidOperationException)
        {
            // The library throws the second kind for some unclosed brackets.
            Mark at = (problem as YamlException)?.Start ?? parser.Current?.End ?? Mark.Empty;
            string cause = problem is YamlException ? problem.Message : "a bracket is not closed";
            found.Add(new ScenarioError(path, (int)at.Line, (int)at.Column, "", $"no YAML: {cause}"));
            return null;
        }
        if (Inner((stream.Documents.FirstOrDefault()?.RootNode) as YamlMappingNode, "services") is not { Children.Count: > 0 } all)
        {
            found.Add(new ScenarioError(path, 0, 0, "services", "no services were found; a Docker Compose file was expected"));
            return null;
        }
        List<Service> services = [];
        foreach ((YamlNode key, YamlNode service) in all.Children)
        {
            if (key is YamlScalarNode { Value: { } serviceName and not "<<" })
                services.Add(Read(serviceName, service as YamlMappingNode, Refuse));
            else
                Refuse(key, "services", "the name of a service was expected; use the output of `docker compose config`");
        }
        return found.Count > 0 ? null : Draft(services, path, name, rate);

        void Refuse(YamlNode at, string key, string message) =>
            found.Add(new ScenarioError(path, (int)at.Start.Line, (int)at.Start.Column, key, message));
    }

    private static ScenarioDraft Draft(List<Service> services, string path, string name, double rate)
    {
        string[] beside = [.. services.Where(s => s.IsInfrastructure).Select(s => s.Name)];
        List<Service> nodes = services.FindAll(s => !s.IsInfrastructure && s.Replicas != 0);
        // Without any name that tells, the services are the machines that somebody wants to order transactions.
        NodeRole otherwise = nodes.Exists(s => RoleOf(s.Name) == NodeRole.Validator) ? NodeRole.Business : NodeRole.Validator;
        List<ContainerDraft> containers = [.. nodes.GroupBy(s => (Role: RoleOf(s.Name) ?? otherwise, s.Cores, s.Memory)).Select(g =>
            new ContainerDraft(g.Key.Role, Math.Min(ReplicasMax, g.Sum(s => s.Replicas ?? 1)), g.Key.Cores ?? CoresUnstated,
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
        if (services.FindAll(s => !s.IsInfrastructure && s.Replicas == 0) is { Count: > 0 } idle)
            remarks.Add($"Left out, because they do not start by default: {string.Join(", ", idle.Select(s => s.Name))}.");
        return new ScenarioDraft(name, [.. containers.OrderBy(c => c.Role)], rate) { Remarks = remarks };
    }

    private static string Origin(IReadOnlyList<Service> services)
    {
        string names = services.Count <= 3
            ? string.Join(", ", services.Select(s => s.Name)) : $"{services[0].Name} to {services[^1].Name}";
        string[] guesses =
        [
            .. services.Any(s => RoleOf(s.Name) is null) ? ["role"] : Array.Empty<string>(),
            .. services.Any(s => s.Replicas is null) ? ["count"] : Array.Empty<string>(),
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
        int? count = replicas is null ? 1 : (int?)Number(replicas, $"{path}.deploy.replicas", ReplicasMax, refuse);
        double? cores = Number(Scalar(limits, "cpus") ?? Scalar(service, "cpus"), $"{path}.cpus", 4_096, refuse);
        ByteCount? memory = Memory(Scalar(limits, "memory") ?? Scalar(service, "mem_limit"), path, refuse);
        bool isOptional = Child(service, "profiles") is not null && RoleOf(name) is null;
        bool isInfrastructure = image.ToLowerInvariant().Split('/', ':', '@', '-', '_').Intersect(Infrastructure).Any();
        // A limit of zero means no limit.
        return new Service(name, isOptional ? 0 : count, cores > 0 ? cores : null, memory?.Bytes > 0 ? memory : null, isInfrastructure);
    }

    private static YamlMappingNode? Inner(YamlMappingNode? map, string key) => Child(map, key) as YamlMappingNode;

    private static YamlScalarNode? Scalar(YamlMappingNode? map, string key) => Child(map, key) as YamlScalarNode;

    /// <summary>Looks a key up in a map, then in the maps that it merges with <c>&lt;&lt;</c>. The first one wins.</summary>
    private static YamlNode? Child(YamlMappingNode? map, string key, HashSet<object>? seen = null)
    {
        seen ??= new(ReferenceEqualityComparer.Instance);
        if (map is null || !seen.Add(map))
            return null;
        if (map.Children.TryGetValue(key, out YamlNode? found) || !map.Children.TryGetValue("<<", out YamlNode? merged))
            return found;
        IList<YamlNode> sources = merged is YamlSequenceNode list ? list.Children : [merged];
        return sources.Select(source => Child(source as YamlMappingNode, key, seen)).FirstOrDefault(child => child is not null);
    }

    private static double? Number(YamlScalarNode? node, string path, double max, Action<YamlNode, string, string> refuse)
    {
        if (node is null || ValueOf(node) is not { } text)
            return null;
        if (double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double value)
            && value >= 0 && value <= max)
            return value;
        refuse(node, path, string.Create(CultureInfo.InvariantCulture, $"a number from 0 to {max} was expected"));
        return null;
    }

    /// <summary>Reads a size of Docker Compose: a number and b, k, m or g, in powers of 1024.</summary>
    private static ByteCount? Memory(YamlScalarNode? node, string path, Action<YamlNode, string, string> refuse)
    {
        if (node is null || ValueOf(node) is not { } text)
            return null;
        Match size = Size().Match(text);
        if (!size.Success)
        {
            refuse(node, $"{path}.memory", "a size such as 512m or 2g was expected");
            return null;
        }
        double factor = size.Groups["unit"].Value.ToLowerInvariant() switch { "k" => 1 << 10, "m" => 1 << 20, "g" => 1 << 30, _ => 1 };
        return new ByteCount((long)(double.Parse(size.Groups["number"].ValueSpan, CultureInfo.InvariantCulture) * factor));
    }

    /// <summary>The text of a value, with the defaults of its variables. Null if it is set only outside the file.</summary>
    private static string? ValueOf(YamlScalarNode node) =>
        VariableWithDefault().Replace(node.Value ?? "", "${default}") is var text && !text.Contains('$') ? text : null;

    [GeneratedRegex(@"\$\{\w+:?-(?<default>[^}]*)\}", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex VariableWithDefault();

    [GeneratedRegex(@"^\s*(?<number>[0-9]{1,15}(\.[0-9]{1,9})?)\s*(?<unit>[kmg]?)i?b?\s*$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex Size();

    [GeneratedRegex("[^A-Za-z0-9._-]", RegexOptions.CultureInvariant, 1_000)]
    private static partial Regex PrintableName();

    private sealed record Service(string Name, int? Replicas, double? Cores, ByteCount? Memory, bool IsInfrastructure);
}
