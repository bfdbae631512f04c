using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Text;

namespace Aurigraph.Rollout.Addresses;

/// <summary>The section <c>live</c> of a scenario, with the addresses of its nodes and of the servers that they use.</summary>
internal static class LiveSection
{
    private const string Head = "live:";
    private const string HeldVersion = "  protocolVersion: ";

    // In the combined file, nodes listen on all interfaces of their container, which only the network of the rollout can reach.
    private const string Everywhere = "0.0.0.0";

    /// <summary>Adds the section to a resolved scenario, in place of an existing one.</summary>
    public static string Put(
        string resolvedYaml, string cluster, IReadOnlyList<PlannedAddress> addresses, LiveServices services, string listen = Everywhere)
    {
        StringBuilder text = new(Without(resolvedYaml));
        text.Append(Head).Append('\n')
            .Append("  cluster: ").Append(QuotedText.Yaml(cluster)).Append('\n')
            .Append("  listen: ").Append(listen).Append('\n')
            .Append(FormattableString.Invariant($"  basePort: {AddressPlan.BasePort}\n"))
            .Append("  secret: ").Append(SecretFiles.Path).Append('\n')
            .Append(string.Concat(Lines(services).Select(line => $"  {line}\n")))
            // Nodes that are not held at their version move on, and an upgrade could not be taken back.
            .Append(string.Concat(resolvedYaml.ReplaceLineEndings("\n").Split('\n')
                .Where(line => line.StartsWith(HeldVersion, StringComparison.Ordinal)).Select(line => line + "\n")))
            .Append("  addresses:\n");
        foreach (PlannedAddress address in addresses)
            text.Append("    - { node: ").Append(address.Node).Append(", at: ").Append(QuotedText.Yaml(address.Text)).Append(" }\n");
        return text.ToString();
    }

    private static IEnumerable<string> Lines(LiveServices services)
    {
        if (services.Postgres is { } postgres)
            yield return $"postgres: {{ {At(postgres.Address)}, database: {QuotedText.Yaml(postgres.Database)}, " +
                $"user: {QuotedText.Yaml(postgres.User)}{Password(postgres.PasswordFile)}" +
                (postgres.Node.IsNone ? " }" : $", node: {postgres.Node} }}");
        if (services.Redis is { } redis)
            yield return $"redis: {{ {At(redis.Address)}{Password(redis.PasswordFile)} }}";
        if (services.Jaeger is { } jaeger)
            yield return $"jaeger: {{ {At(jaeger)} }}";
        if (services.GrpcPort is { } port)
            yield return FormattableString.Invariant($"grpcPort: {port}");
    }

    private static string At(NodeAddress server)
    {
        string host = server.Host.Contains(':', StringComparison.Ordinal) ? $"[{server.Host}]" : server.Host;
        return "at: " + QuotedText.Yaml(FormattableString.Invariant($"{host}:{server.Port}"));
    }

    private static string Password(string? file) => file is null ? "" : $", password: {QuotedText.Yaml(file)}";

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
}
