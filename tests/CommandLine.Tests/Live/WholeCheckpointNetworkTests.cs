using System.Net;
using System.Net.Http;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Real nodes with whole checkpoints and ordered nonces.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class WholeCheckpointNetworkTests : IDisposable
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: live
        duration: 10m
        deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 1GB }, { role: business, count: 2, cores: 2, memory: 1GB } ] }
        consensus: { electionTimeout: 1500ms, heartbeat: 200ms, retainedEntries: 4 }
        crypto: { scheme: none }
        storage: { state: memory, checkpointInterval: INTERVAL, nonces: ordered, writeBuffer: 8MB }
        workload: { accounts: { count: 50K, skew: none }, stages: [ { rate: 1/s, for: rest } ] }
        """;

    private static readonly NodeId First = NodeId.Business(1);
    private static readonly NodeId Second = NodeId.Business(2);
    private static readonly NodeId[] All = [NodeId.Validator(1), NodeId.Validator(2), NodeId.Validator(3), First, Second];

    private readonly HttpClient _client = new(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.Zero });

    public void Dispose() => _client.Dispose();

    /// <summary>Without a checkpoint, the restarted nodes replay the log. With many, logs are short, and those that lost their folder
    /// need a snapshot.</summary>
    [Theory]
    [InlineData("1h", false)]
    [InlineData("1ms", true)]
    public async Task A_transfer_sent_again_to_a_restarted_node_is_skipped(string interval, bool losesFolder)
    {
        using var folder = ScenarioFolder.With("live.yaml", Scenario.Replace("INTERVAL", interval, StringComparison.Ordinal));
        await using RunningNodes nodes = await RunningNodes.StartAsync(folder["live.yaml"], 5);
        Assert.Equal("NEW", await SendAsync(nodes, First, payer: 7, nonce: 100));
        await nodes.StopAsync(Second);
        for (int nonce = 1; nonce <= 30; nonce++)
            Assert.Equal("NEW", await SendAsync(nodes, First, payer: 9, nonce));
        NodeId leader = await nodes.LeaderAsync();
        NodeId follower = All.First(n => n != leader);
        await nodes.StopAsync(follower);
        if (losesFolder)
            Directory.Delete(nodes.FolderOf(Second), recursive: true);
        await nodes.StartAsync(follower);
        await nodes.StartAsync(Second);
        await nodes.UntilReadyAsync(Second, follower);
        string before = await CommonBalancesAsync(nodes);

        Assert.Equal("USED", await SendAsync(nodes, Second, payer: 7, nonce: 100));
        Assert.Equal("TOO_OLD", await SendAsync(nodes, Second, payer: 7, nonce: 36));
        Assert.Equal(before, await CommonBalancesAsync(nodes));
        Assert.Equal("NEW", await SendAsync(nodes, Second, payer: 7, nonce: 37));
        Assert.NotEqual(before, await CommonBalancesAsync(nodes));
        using HttpResponseMessage refused = await PostAsync(nodes, Second, new { fromAddress = 7, toAddress = 8, amount = 1 });
        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
    }

    /// <summary>Waits until all nodes have the same state, and returns the hash of its balances.</summary>
    private static async Task<string> CommonBalancesAsync(RunningNodes nodes)
    {
        JsonNode[] states = [];
        await nodes.UntilAsync(async () =>
        {
            states = await Task.WhenAll(All.Select(n => nodes.GetAsync(n, "/api/v11/state/hash")));
            return states.DistinctBy(s => (string?)s["stateHash"]).Count() == 1;
        }, "all nodes have the same state");
        // A node reports the hash of balances only once it has applied a batch since its start.
        return Assert.Single(states.Select(s => (string?)s["balancesHash"]).OfType<string>().Distinct());
    }

    private async Task<string> SendAsync(RunningNodes nodes, NodeId node, int payer, int nonce)
    {
        using HttpResponseMessage reply = await PostAsync(nodes, node, new { fromAddress = payer, toAddress = 8, amount = 1, nonce });
        string path = reply.EnsureSuccessStatusCode().Headers.Location!.OriginalString;
        string? status = null;
        await nodes.UntilAsync(
            async () => (status = (string?)(await nodes.GetAsync(node, path))["nonceStatus"]) is not null, $"nonce {nonce} is judged");
        return status!;
    }

    private Task<HttpResponseMessage> PostAsync<T>(RunningNodes nodes, NodeId node, T transfer) => _client.PostAsJsonAsync(
        new UriBuilder(Uri.UriSchemeHttp, nodes.Addresses.Http(node).Host, nodes.Addresses.Http(node).Port, "/api/v11/transactions").Uri,
        transfer);
}
