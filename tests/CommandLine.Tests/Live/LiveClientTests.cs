using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>The clients of a simulation on real nodes.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class LiveClientTests
{
    [Fact]
    public async Task Clients_that_fail_over_and_resend_have_every_transfer_paid_once()
    {
        JsonElement summary = await RunAsync(
            "deployment.containers[1].count=2", "storage={ state: memory, checkpointInterval: 30s, nonces: ordered }",
            "workload.client={ failover: true, resend: true }", "workload.arrival=constant", "batching.maxDelay=200ms",
            "faults=[{ at: 3s, crash: business-1 }]");

        JsonElement throughput = summary.GetProperty("throughput");
        Assert.True(throughput.GetProperty("submitted").GetInt64() > 1_000, "no transfer was sent again");
        Assert.InRange(throughput.GetProperty("final").GetInt64(), 998, throughput.GetProperty("submitted").GetInt64());
        Assert.Contains("acknowledged transfers add up to the balances",
            summary.GetProperty("safety").GetProperty("checked").EnumerateArray().Select(p => p.GetString()));
    }

    [Fact]
    public async Task A_closed_loop_finds_the_leader_and_operations_are_linearizable_with_packed_messages_and_a_slow_disk()
    {
        JsonElement summary = await RunAsync(
            "workload.submitTo=leader", "workload.arrival={ closed: { clients: 4, think: 10ms, timeout: 1s } }",
            "workload.retry={ after: 100ms, max: 2, timeout: 3s }", "batching.policy=waiting",
            "workload.operations={ model: register, clients: 3, think: 20ms, timeout: 3s }",
            "network={ messageBatching: { maxDelay: 1ms }, compression: { codec: snappy, above: 100B, ratio: 0.5 } }",
            "faults=[{ at: 2s, slow: follower, disk: 0.1, for: 1s }]");

        JsonElement operations = summary.GetProperty("operations");
        Assert.Equal("linearizable", operations.GetProperty("verdict").GetString());
        Assert.NotEqual(0, operations.GetProperty("completed").GetInt64());
        Assert.Equal(JsonValueKind.Number, summary.GetProperty("throughput").GetProperty("goodputTps").ValueKind);
    }

    [Fact]
    public async Task The_journals_give_the_figures_of_each_kind_and_of_the_queries()
    {
        JsonElement summary = await RunAsync("workload.queries.perTransaction=5", "workload.arrival=constant",
            "workload.mix=[{ name: swap, share: 25%, size: 600B }, { name: transfer, share: 75% }]");

        long Count(params string[] path) => path.Aggregate(summary, (group, name) => group.GetProperty(name)).GetInt64();
        long answered = Count("queries", "latency", "count"), swaps = Count("kinds", "swap", "finality", "count");
        Assert.InRange(swaps, 150, 250);
        Assert.InRange(Count("kinds", "swap", "outcomes", "applied"), swaps, Count("outcomes", "applied") / 2);
        Assert.Equal(Count("finality", "count"), swaps + Count("kinds", "transfer", "finality", "count"));
        Assert.InRange(answered + Count("queries", "refused") + Count("queries", "unanswered"), 3_999, 4_001);
        Assert.NotEqual(0, answered);
        Assert.Equal(answered, Count("queries", "staleness", "count"));
    }

    private static async Task<JsonElement> RunAsync(params string[] settings)
    {
        using var folder = ScenarioFolder.With("live.yaml", LiveScenario.Text);
        string[] changes = [.. settings.SelectMany(setting => (string[])["--set", setting])];
        (await folder.RunAsProcessAsync(["run", "live.yaml", "--live", "--in-process", .. changes])).Exits(0);
        JsonElement summary = LiveScenario.Summary(folder);
        LiveScenario.AllIsThere(summary);
        return summary;
    }
}
