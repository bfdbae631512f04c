using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Text;

namespace Aurigraph.Rollout.Addresses;

/// <summary>The section <c>live</c> of a scenario, with the addresses of its nodes and of the servers that they use.</summary>
internal static class LiveSection
{
    private const string Head = "live:";
    private const string HeldVersion = "  protocolVersion: ";
    private const string StreamAge = "  maxStreamAge: ";

    // In the combined file, nodes listen on all interfaces of their container, which only the network of the rollout can reach.
    private const string Everywhere = "0.0.0.0";

    /// <summary>Adds the section to a resolved scenario, in place of an existing one. Of the rollout's own settings, it takes the name
    /// of the cluster, the access and the credentials.</summary>
    public static string Put(
        string resolvedYaml, LiveSettings own, IReadOnlyList<PlannedAddress> addresses, LiveServices services, string listen = Everywhere)
    {
        Section live = new(own.Cluster, listen, AddressPlan.BasePort, SecretFiles.Path, own.Token,
            own.AccountSecret, own.Access?.ToString().ToLowerInvariant(),
            Certificates: own.Certificates is { } files
                ? new Pairs { ["certificate"] = files.Certificate, ["key"] = files.PrivateKey, ["authority"] = files.Authority } : null,
            Postgres: services.Postgres is { } postgres ? Database(postgres) : null,
            Redis: services.Redis is { } redis ? Login(redis) : null,
            Jaeger: services.Jaeger is { } jaeger ? new Server(At(jaeger), Password: null) : null,
            services.GrpcPort,
            [.. addresses.Select(address => new Pairs { ["node"] = address.Node.ToString(), ["at"] = address.Text })]);
        // Nodes that are not held at their version move on, and an upgrade could not be taken back.
        IEnumerable<string> held = resolvedYaml.ReplaceLineEndings("\n").Split('\n')
            .Where(line => line.StartsWith(HeldVersion, StringComparison.Ordinal) || line.StartsWith(StreamAge, StringComparison.Ordinal))
            .Select(line => line + "\n");
        return Without(resolvedYaml) + YamlText.ForScenario(new Scenario(live)) + string.Concat(held);
    }

    private static Server Login(ServerSettings server) =>
        new(At(server.Address), server.PasswordFile) { Tls = server.Tls, Authority = server.AuthorityFile };

    private static Server Database(PostgresSettings postgres) => Login(postgres) with
    {
        Database = postgres.Database,
        User = postgres.User,
        Node = postgres.Node.IsNone ? null : postgres.Node.ToString(),
    };

    private static string At(NodeAddress server) =>
        server.Host.Contains(':', StringComparison.Ordinal) ? $"[{server.Host}]:{server.Port}" : $"{server.Host}:{server.Port}";

    /// <summary>Removes the section, which ends at the next line that is not indented.</summary>
    private static string Without(string resolvedYaml)
    {
        StringBuilder kept = new(resolvedYaml.Length);
        bool inside = false;
        foreach (string line in resolvedYaml.ReplaceLineEndings("\n").TrimEnd('\n').Split('\n'))
        {
            if (line.Length > 0 && line[0] is not (' ' or '#' or '-'))
                inside = line.StartsWith(Head, StringComparison.Ordinal);
            if (!inside)
                kept.Append(line).Append('\n');
        }
        return kept.ToString();
    }

    private sealed record Scenario(Section Live);

    private sealed record Section(string Cluster, string Listen, int BasePort, string Secret, string? Token, string? AccountSecret,
        string? Access, Pairs? Certificates, Server? Postgres, Server? Redis, Server? Jaeger, int? GrpcPort,
        IReadOnlyList<Pairs> Addresses);

    private sealed record Server(string At, string? Password) : IOneLine
    {
        public string? Database { get; init; }

        public string? User { get; init; }

        public string? Node { get; init; }

        public bool? Tls { get; init; }

        public string? Authority { get; init; }
    }
}
