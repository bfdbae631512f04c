namespace Aurigraph.Rollout.Tests.Running;

/// <summary>A scenario whose hosts have addresses: one a number, one a name.</summary>
internal static class TwoHosts
{
    public const string Text = """
        schema: aurigraph.sim/1
        name: two
        deployment:
          hosts:
            - { id: a, cores: 8, memory: 8GB, address: 127.0.0.2 }
            - { id: b, cores: 4, memory: 8GB, address: localhost }
          infrastructure: [ { name: prometheus, host: b, cores: 0.5, memory: 500MB } ]
          containers:
            - { role: validator, count: 2, cores: 2, memory: 1GB, host: a }
            - { role: validator, cores: 1, memory: 1GB, host: b }
            - { role: business, nodes: 2, cores: 1.5, memory: 2GB, host: a, cpuLimit: quota }
        workload: { stages: [ { rate: 1K/s, for: rest } ] }

        """;

    /// <summary>The scenario with one change.</summary>
    public static string With(string old, string changed) => Text.Replace(old, changed, StringComparison.Ordinal);
}
