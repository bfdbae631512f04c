using Aurigraph.Scenarios.Compose;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>Decides which services of a Compose project are nodes, and which of those vote.</summary>
internal static class ServiceRoles
{
    /// <summary>Software that replicates a log. It is the ledger only if nothing else is.</summary>
    private static readonly string[] Clusters =
        ["etcd", "nats", "consul", "rqlite", "cockroach", "tikv", "redpanda", "kafka", "zookeeper", "vault", "nomad", "rabbitmq"];

    private static readonly string[] Infrastructure =
    [
        "postgres", "postgresql", "mysql", "mariadb", "redis", "valkey", "mongo", "mongodb", "couchdb", "memcached", "nginx", "traefik",
        "haproxy", "caddy", "envoy", "prometheus", "grafana", "loki", "promtail", "jaeger", "jaegertracing", "otel", "opentelemetry",
        "zipkin", "minio", "elasticsearch", "logstash", "kibana", "adminer", "alertmanager", "cadvisor", "influxdb", "telegraf",
        "keycloak", "certbot", "portainer", "watchtower", "tessera", "blockscout", "etcdkeeper", "pgadmin",
    ];

    private static readonly string[] Tools =
    [
        "exporter", "monitor", "monitoring", "metrics", "explorer", "dashboard", "ui", "frontend", "portal", "console", "cli", "tools",
        "box", "init", "setup", "genesis", "keygen", "migrate", "migration", "migrations", "backup", "db", "database", "ca", "proxy", "lb",
        "client", "faucet", "signer", "sidecar", "bench", "benchmark", "loadgen", "surveyor",
    ];

    private static readonly (NodeRole Role, string[] Words)[] Hints =
    [
        (NodeRole.Validator, ["validator", "val", "consensus", "orderer", "raft", "leader", "voter", "sealer", "sequencer"]),
        (NodeRole.Business, ["business", "api", "gateway", "rpc", "admission", "entry", "ingress", "sentry", "full"]),
        (NodeRole.Slim, ["slim", "archive", "archiver", "observer", "reader", "index", "indexer", "learner", "light", "seed", "boot",
            "nonvalidator", "nonvalidating", "nonvoter", "nonvoting"]),
    ];

    /// <summary>The services that are nodes, in the order of the project.</summary>
    public static List<(ComposeService Service, NodeRole Role, bool IsGuess)> Of(IReadOnlyList<ComposeService> services)
    {
        Dictionary<ComposeService, (NodeRole Role, bool IsGuess)> roles = [];
        List<ComposeService> open = [];
        List<(string Software, ComposeService Service)> members = [];
        foreach (ComposeService service in services)
        {
            string[] name = WordsOf(service.Name), image = WordsOf(ImageOf(service));
            NodeRole? hinted = Hinted(name);
            string[] software = hinted is null ? [.. image, .. name] : image;
            // `ca` may be a place, and the image of a node may be called a client.
            bool isTool = name.Intersect(Tools).Any(w => w != "ca" || w == name[0] || hinted is null)
                || image.TakeLast(1).Intersect(Tools).Any(w => w != "client" || hinted is null);
            (NodeRole Role, bool IsGuess)? declared = Declared(service);
            if (RolloutSource.NodesOf(service) is [var node, ..])
                roles[service] = (node.Role, false);
            // A hint may take the vote from a service that is called a validator, but gives none to one that is called otherwise.
            else if (Plain(name) is { } plain)
                roles[service] = declared is { } other && other.Role != plain && (!other.IsGuess || plain == NodeRole.Validator)
                    ? other : (plain, false);
            else if (isTool || software.Intersect(Infrastructure).Any())
                continue;
            else if (declared is not null)
                roles[service] = declared.Value;
            else if (Clusters.FirstOrDefault(c => software.Contains(c)) is { } cluster)
                members.Add((cluster, service));
            else if (hinted is { } role)
                roles[service] = (role, true);
            else
                open.Add(service);
        }
        bool hasValidators = roles.Values.Any(r => r.Role == NodeRole.Validator);
        // Beside a leader, followers vote. Beside validators, they only follow.
        bool followersVote = roles.Where(r => r.Value.Role == NodeRole.Validator).All(r => WordsOf(r.Key.Name).Contains("leader"));
        if (!hasValidators)
        {
            ComposeService[] unnamed =
                Largest(open.GroupBy(s => WordsOf(s.Name) is ["node"] ? null : ImageOf(s)).OrderBy(g => g.Key is not null));
            ComposeService[] cluster =
                Largest(members.OrderBy(m => Array.IndexOf(Clusters, m.Software)).GroupBy(m => m.Software, m => m.Service));
            bool isCluster = Containers(unnamed) < 3 && Containers(cluster) > Containers(unnamed);
            foreach (ComposeService service in isCluster ? cluster : unnamed)
                roles[service] = (Hinted(WordsOf(service.Name)) ?? NodeRole.Validator, true);
        }
        HashSet<string> ledgers = [.. roles.Keys.Select(ImageOf)];
        foreach (ComposeService service in open.Where(s => !roles.ContainsKey(s)))
        {
            string[] name = WordsOf(service.Name);
            if (name.Intersect(["follower", "replica", "standby", "secondary"]).Any())
                roles[service] = (followersVote ? NodeRole.Validator : NodeRole.Slim, true);
            else if (ledgers.Contains(ImageOf(service)) || name.Intersect(["peer", "node", "member"]).Any())
                roles[service] = (NodeRole.Business, true);
        }
        return [.. services.Where(roles.ContainsKey).Select(s => (s, roles[s].Role, roles[s].IsGuess))];
    }

    /// <summary>The words of a name in lower case, without digits.</summary>
    public static string[] WordsOf(string name)
    {
        // A capital begins a word after a small letter, and before one: HTTPServer has two words.
        bool Begins(int i) => char.IsAsciiLetterUpper(name[i])
            && ((i > 0 && char.IsAsciiLetterLower(name[i - 1])) || (i + 1 < name.Length && char.IsAsciiLetterLower(name[i + 1])));
        return string.Concat(name.Select((c, i) => !char.IsAsciiLetter(c) ? " " : Begins(i) ? $" {c}" : $"{c}")).ToLowerInvariant()
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>The image without its registry, tag and digits; empty for one that is built.</summary>
    public static string ImageOf(ComposeService service)
    {
        string[] parts = (service.Node["image"]?.Text ?? "").Split('@')[0].Split('/');
        bool hasRegistry = parts.Length > 1 && parts[0].AsSpan().ContainsAny('.', ':');
        return string.Join('-', WordsOf(string.Join('/', parts.Skip(hasRegistry ? 1 : 0)).Split(':')[0]));
    }

    /// <summary>Whether a variable, flag or label with this name tells the role.</summary>
    public static bool TellsRole(string name) =>
        WordsOf(name) is ["role"] or ["mode"] or ["aurigraph", "role" or "mode"] or [.., "node", "type" or "role" or "roles" or "mode"]
            or ["nodetype"] or ["is", "validator"] or ["validator", "enabled"];

    private static (NodeRole Role, bool IsGuess)? Declared(ComposeService service)
    {
        foreach ((string name, string value) in service.Environment.Concat(service.Node["labels"]?.Present ?? [])
            .Select(e => (Name: e.Key, Value: e.Value.Text ?? "")).Concat(service.Flags).Where(e => TellsRole(e.Name)))
        {
            string[] words = [.. WordsOf(value).Distinct()];
            if (WordsOf(name).Contains("validator") && words is ["true" or "false"])
                return words is ["true"] ? (NodeRole.Validator, false) : (NodeRole.Business, true);
            if (Plain(words) is { } plain)
                return (plain, false);
            if (words is ["follower"] or ["leader", "follower"])
                return (NodeRole.Validator, true);
            // MODE=full or MODE=light may mean anything.
            if (WordsOf(name) is not ["mode"] && Hinted(words) is { } hinted)
                return (hinted, true);
        }
        return null;
    }

    /// <summary>The role, if the words say nothing but its name.</summary>
    private static NodeRole? Plain(string[] words) => words.Except(["node", "container", "aurigraph"]).ToArray() switch
    {
        ["validator" or "validators"] => NodeRole.Validator,
        ["business"] => NodeRole.Business,
        ["slim"] => NodeRole.Slim,
        _ => null,
    };

    /// <summary>The role of the last word that hints at one: <c>validator-api</c> is an API.</summary>
    private static NodeRole? Hinted(string[] words)
    {
        for (int i = words.Length - 1; i >= 0; i--)
        {
            string word = words[i].TrimEnd('s') is var single && single.EndsWith("node", StringComparison.Ordinal) ? single[..^4] : single;
            string[] forms = [words[i], word, i > 0 && words[i - 1] is "non" or "no" or "not" ? "non" + word : word];
            foreach ((NodeRole role, string[] hints) in Hints.AsEnumerable().Reverse())
            {
                if (hints.Intersect(forms).Any())
                    return role;
            }
        }
        return null;
    }

    private static ComposeService[] Largest(IEnumerable<IEnumerable<ComposeService>> groups) => [.. groups.MaxBy(Containers) ?? []];

    private static int Containers(IEnumerable<ComposeService> services) => services.Sum(s => s.Replicas ?? 1);
}
