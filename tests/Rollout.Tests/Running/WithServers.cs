namespace Aurigraph.Rollout.Tests.Running;

/// <summary>A scenario with gRPC and all servers. One of its hosts runs nothing but Redis.</summary>
internal static class WithServers
{
    public const string Text = """
        schema: aurigraph.sim/1
        name: full
        deployment:
          hosts:
            - { id: a, cores: 8, memory: 8GB, address: 127.0.0.2 }
            - { id: b, cores: 8, memory: 8GB, address: 127.0.0.3 }
            - { id: c, cores: 2, memory: 2GB, address: 127.0.0.4 }
          infrastructure:
            - { name: postgres, host: b, cores: 0.5, memory: 400MB }
            - { name: jaeger, host: b, memory: 300MB }
            - { name: redis, host: c, cores: 0.25, memory: 40MB }
          containers:
            - { role: business, nodes: 2, cores: 1, memory: 1GB, host: a }
            - { role: validator, cores: 1, memory: 1GB, host: a }
            - { role: business, cores: 1, memory: 1GB, host: a }
            - { role: slim, cores: 1, memory: 1GB, host: a, follow: headers }
            - { role: slim, cores: 1, memory: 1GB, host: b }
        workload: { stages: [ { rate: 1K/s, for: rest } ] }
        live: { grpcPort: 9100 }

        """;

    /// <summary>The scenario with one change.</summary>
    public static string With(string old, string changed) => Text.Replace(old, changed, StringComparison.Ordinal);

    /// <summary>A scenario without reservations, with these keys under <c>live</c>.</summary>
    public static string Own(string live) =>
        string.Join('\n', With("grpcPort: 9100", live).Split('\n')
            .Where(l => !l.Contains("{ name:", StringComparison.Ordinal) && !l.Contains("infrastructure", StringComparison.Ordinal)));
}
