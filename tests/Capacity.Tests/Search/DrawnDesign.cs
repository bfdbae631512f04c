using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Search;

/// <summary>A small design with the costs of the real node, and one scarce resource whose size is drawn.</summary>
/// <param name="Kind">What is scarce.</param>
/// <param name="Experiment">The design.</param>
/// <param name="LimitMs">The limit on its p95 finality.</param>
internal sealed record DrawnDesign(string Kind, ExperimentDefinition Experiment, double LimitMs)
{
    public static readonly string[] Kinds = ["signatures", "finality", "merging", "memory", "lag", "reads", "nic", "shared disk"];

    /// <summary>Draws a design. Consecutive numbers give all kinds in turn.</summary>
    public static DrawnDesign Of(int number)
    {
        var random = new SeededGenerator((ulong)number);
        int Between(int low, int high) => low + (int)random.NextInt64(high - low + 1);
        string kind = Kinds[number % Kinds.Length];
        int delay = Between(15, 40);
        string[] common =
        [
            $"seed={number}", $"batching.maxDelay={delay}ms", $"deployment.containers[0].count={3 + (2 * Between(0, 1))}",
            $"network.default.latency={Between(1, 8)}ms", $"consensus.dissemination={(Between(0, 3) == 0 ? "leader" : "parallel")}",
        ];
        string[] scarce = kind switch
        {
            "signatures" => ["crypto.scheme=ed25519", $"costs.verifySignature.ed25519={Between(400, 1_200)}us"],
            "finality" => [$"costs.applyPerTransaction={Between(500, 1_000)}us"],
            "merging" => ["storage.state=disk", "storage.writeAmplification=11", $"costs.storeMergePerByte={Between(300, 900)}ns"],
            "memory" => ["workload.transactionSize=4KB", $"mempool.maxBytes={Between(300, 900)}KB"],
            "lag" =>
            [
                $"deployment.hosts=[ {{ id: slow, cores: 2, memory: 2GB, disk: {{ bandwidth: {Between(400, 1_200)}KB/s }} }} ]",
                "deployment.containers[2].host=slow",
            ],
            "reads" => ["storage.state=disk", "storage.cache=16MB", $"costs.diskReadIops={Between(2_000, 6_000)}/s"],
            "nic" => ["workload.transactionSize=2KB", $"network.nic={Between(80, 250)}Mbps"],
            _ =>
            [
                "storage.state=disk", "storage.cache=16MB", "deployment.containers[0].count=3",
                $"deployment.containers[0].nodes={Between(2, 3)}", "costs=unknown-disk",
            ],
        };
        ScenarioReading reading = ScenarioReader.ReadText(Text, "drawn.yaml", [.. common, .. scarce]);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return new DrawnDesign(kind, reading.Experiment, kind == "finality" ? (2 * delay) + 50 : 300);
    }

    private const string Text = """
        schema: aurigraph.sim/1
        name: drawn
        duration: 10s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 4, memory: 4GB }
            - { role: business, cores: 2, memory: 2GB }
            - { role: slim, cores: 2, memory: 1GB }
        network: { nic: 10Gbps, default: { latency: 1ms } }
        consensus: { electionTimeout: 500ms, heartbeat: 100ms }
        storage: { state: memory }
        crypto: { scheme: none }
        workload: { accounts: { count: 1M }, stages: [ { rate: 100/s, for: rest } ] }
        """;
}
