namespace Aurigraph.Benchmarks.Projection;

/// <summary>Two alternative designs: which has the higher throughput, and what is its bottleneck?</summary>
/// <param name="Question">The question to decide.</param>
/// <param name="First">One design.</param>
/// <param name="Second">The other.</param>
internal sealed record DecisionPair(string Question, Design First, Design Second);

/// <summary>A network under more load than it can sustain.</summary>
/// <param name="Name">Name in the table.</param>
/// <param name="ValidatorCores">CPU limit of each of the three validators, in tenths of a core.</param>
/// <param name="Origins">Number of business nodes.</param>
/// <param name="OriginCores">CPU limit of each business node, in tenths of a core.</param>
/// <param name="Scheme">Signature scheme.</param>
/// <param name="BatchDelay">Age at which a batch closes, milliseconds.</param>
/// <param name="BatchMost">Maximum transactions per batch.</param>
/// <param name="Rate">Transactions offered, 1/s.</param>
internal sealed record Design(string Name, int ValidatorCores, int Origins, int OriginCores, string Scheme,
    int BatchDelay, int BatchMost, int Rate)
{
    /// <summary>Memory of each business node, megabytes.</summary>
    public int OriginMemory { get; init; } = 1_000;

    /// <summary>The scenario.</summary>
    public string Scenario => FormattableString.Invariant($$"""
        schema: aurigraph.sim/1
        name: design
        warmup: 20s
        duration: 8s
        drain: 5s
        deployment:
          containers:
            - { role: validator, count: 3, cores: {{ValidatorCores}}, memory: 1GB }
            - { role: business, count: {{Origins}}, cores: {{OriginCores}}, memory: {{OriginMemory}}MB }
        live: { coreShare: 0.1 }
        network: lan-10g
        crypto: { scheme: {{Scheme}} }
        consensus: { electionTimeout: 2s, heartbeat: 300ms }
        batching: { maxDelay: {{BatchDelay}}ms, maxTransactions: {{BatchMost}} }
        mempool: { maxBytes: 4MB }
        storage: { cache: 32MB, writeBuffer: 16MB, dataSize: 16MB }
        workload:
          accounts: { count: 100K, skew: none }
          stages: [ { rate: {{Rate}}/s, for: rest } ]
        """);
}
