namespace Aurigraph.Rollout.Tests.Running;

/// <summary>A scenario as <c>plan</c> orders it, with addresses: sized disks, an archive on a volume, and two gateways.</summary>
internal static class SmallOrder
{
    public const string Text = """
        schema: aurigraph.sim/1
        name: order
        deployment:
          hosts:
            - { id: a, cores: 2, memory: 8GB, disk: { size: 500GB }, address: 192.0.2.1, dataPath: /mnt/data }
            - { id: b, cores: 4, memory: 8GB, disk: { size: 200GB }, address: 192.0.2.2 }
            - { id: edge, cores: 4, memory: 4GB, disk: { size: 30GB }, address: 192.0.2.3 }
          infrastructure:
            - { name: haproxy, host: edge, cores: 2.5, memory: 256MB }
            - { name: prometheus, host: edge, cores: 0.5, memory: 500MB }
            - { name: haproxy, host: b, cores: 0.5, memory: 256MB }
          containers:
            - { role: validator, cores: 0.5, memory: 1GB, host: a }
            - { role: slim, cores: 0.5, memory: 1GB, host: a, volume: { size: 4TB } }
            - { role: business, cores: 1, memory: 1GB, host: b }
        workload: { client: { protocol: grpc-batch }, stages: [ { rate: 1K/s, for: rest } ] }
        live: { token: token }

        """;

    /// <summary>The scenario with one change.</summary>
    public static string With(string old, string changed) => Text.Replace(old, changed, StringComparison.Ordinal);
}
