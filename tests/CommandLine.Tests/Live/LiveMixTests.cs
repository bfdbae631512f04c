using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live;

[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class LiveMixTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: mix
        warmup: 1s
        duration: 2s
        drain: 30s
        deployment:
          containers:
            - { role: validator, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
            - { role: slim, cores: 1, memory: 1GB }
        consensus: { electionTimeout: 1s, heartbeat: 200ms }
        batching: { maxDelay: 100ms }
        crypto: { verify: every-validator }
        node: { applyParallelism: 2 }
        workload:
          accounts: { count: 1K }
          stages: [ { rate: 100/s, for: rest } ]
          mix:
            - { name: transfer, share: 40% }
            - { name: swap, share: 40%, size: 100B, cpu: 200us, reads: 3, writes: 3, hot: { accounts: 2, share: 30% } }
            - { name: document, share: 20%, size: 40KB, writes: 1 }
        thresholds: [ lost == 0 ]
        """;

    [Fact]
    public async Task Real_nodes_agree_on_the_records_of_a_mix()
    {
        using var folder = ScenarioFolder.With("mix.yaml", Scenario);
        const string Mix = "workload.mix=[{name: trade, share: 100%, cpu: 200us, records: {reads: 1, changes: 1, creates: 1, size: 2KB}}]";

        (await folder.RunAsProcessAsync(["run", "mix.yaml", "--live", "--set", Mix, "--set", "storage.state=memory"])).Exits(0);

        JsonNode summary = JsonNode.Parse(await File.ReadAllTextAsync(folder["results/mix/summary.json"]))!;
        Assert.InRange((int)summary["throughput"]!["final"]!, 100, 400);
        Assert.NotNull(summary["storage"]!["readsPerTransaction"]);
    }

    [Theory]
    [InlineData("workload.client.protocol=driver")]
    [InlineData("workload.client.protocol=http")]
    [InlineData("workload.client={protocol: grpc-batch, resend: true}", "storage={state: memory, nonces: ordered, checkpointInterval: 1s}")]
    public async Task A_signed_mix_adds_up_to_the_balances_of_real_nodes(params string[] settings)
    {
        using var folder = ScenarioFolder.With("mix.yaml", Scenario);

        (await folder.RunAsProcessAsync(["run", "mix.yaml", "--live", .. settings.SelectMany(s => new[] { "--set", s })])).Exits(0);

        JsonNode summary = JsonNode.Parse(await File.ReadAllTextAsync(folder["results/mix/summary.json"]))!;
        Assert.Contains("acknowledged transfers add up to the balances", summary["safety"]!.ToJsonString(), StringComparison.Ordinal);
        Assert.InRange((int)summary["throughput"]!["final"]!, 100, 400);
        Assert.Equal(0, (int)summary["throughput"]!["rejected"]!);
    }
}
