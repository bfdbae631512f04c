using System.Globalization;
using System.Net;
using System.Net.Http;
using System.Text;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;
using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Clients send one transfer several times at once to two nodes, one of which restarts in the meantime: each transfer takes effect
/// once. AURIGRAPH_REPEAT_ROUNDS sets the number of rounds (default 2), AURIGRAPH_REPEAT_SEED chooses when the node stops.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class RepeatedSubmissionTests(ITestOutputHelper output) : IDisposable
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: live
        warmup: 1s
        duration: 10m
        deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 1GB }, { role: business, count: 2, cores: 2, memory: 1GB } ] }
        consensus: { electionTimeout: 1500ms, heartbeat: 200ms }
        crypto: { scheme: none }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB, nonces: NONCES }
        runtime: { base: 50MB }
        node: { threads: 16 }
        workload: { accounts: { count: 1K, skew: none }, stages: [ { rate: 1/s, for: rest } ] }
        """;

    private const int Transfers = 10;
    private const int Copies = 8;
    private const string Applied = "aurigraph_transactions_applied_total";

    private static readonly NodeId[] Origins = [NodeId.Business(1), NodeId.Business(2)];
    private static readonly NodeId Witness = NodeId.Validator(1);

    private readonly ScenarioFolder _folder = new();
    private readonly HttpClient _client = new(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.Zero });
    private ulong _nonce;

    public void Dispose()
    {
        _client.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("ordered")]
    [InlineData("any")]
    public async Task Repeated_submissions_take_effect_once(string nonces)
    {
        int rounds = Setting("AURIGRAPH_REPEAT_ROUNDS", 2);
        SeededGenerator draws = new SeededGenerator((ulong)Setting("AURIGRAPH_REPEAT_SEED", 1)).Derive("repeats");
        await File.WriteAllTextAsync(_folder["live.yaml"], Scenario.Replace("NONCES", nonces, StringComparison.Ordinal));
        await using RunningNodes nodes = await RunningNodes.StartAsync(_folder["live.yaml"], 5);
        for (int round = 1; round <= rounds; round++)
        {
            ulong first = _nonce + 1;
            _nonce += Transfers;
            Task sent = SendAllAsync(nodes, first, [.. Origins]);
            // Its clients get no conclusive answer and retry, and the restarted node no longer knows the transfers.
            var instant = TimeSpan.FromMilliseconds(draws.NextInt64(40));
            await Task.WhenAny(sent, Task.Delay(instant, CancellationToken.None));
            await nodes.StopAsync(Origins[0]);
            await sent;
            await nodes.StartAsync(Origins[0]);
            await nodes.UntilReadyAsync(Origins[0]);
            await SendAllAsync(nodes, first, [.. Origins]);
            int due = round * (Transfers + 1);
            // Later transfers are ordered later: once this one is applied, all earlier ones are too.
            _nonce++;
            foreach (NodeId origin in Origins)
                Assert.Equal(HttpStatusCode.Accepted, await SendAsync(nodes, origin, _nonce));
            await nodes.UntilAsync(async () => await nodes.SumAsync(Applied, Witness) >= due && await IsSettledAsync(nodes),
                $"{due} transfers are applied and nothing is under way");
            double applied = await nodes.SumAsync(Applied, Witness);
            Assert.True(applied == due, $"round {round}: {applied} transfers were applied, but {due} were sent");
        }
        output.WriteLine($"{rounds} rounds of {Transfers} transfers, each sent {4 * Copies} times to two nodes: each was applied once.");
    }

    /// <summary>Whether all transactions admitted since the start are final.</summary>
    private static async Task<bool> IsSettledAsync(RunningNodes nodes) =>
        await nodes.SumAsync("aurigraph_transactions_admitted_total",
            Origins) == await nodes.SumAsync("aurigraph_transactions_committed_total", Origins);

    private Task SendAllAsync(RunningNodes nodes, ulong first, NodeId[] origins) => Task.WhenAll(
        from copy in Enumerable.Range(0, Copies)
        from transfer in Enumerable.Range(0, Transfers)
        from origin in origins
        select SendAsync(nodes, origin, first + (ulong)transfer));

    /// <summary>The answer; null when the node stopped before it gave one.</summary>
    private async Task<HttpStatusCode?> SendAsync(RunningNodes nodes, NodeId origin, ulong nonce)
    {
        string body = string.Create(CultureInfo.InvariantCulture,
            $$"""{"fromAddress":"7","toAddress":"8","amount":1,"nonce":"{{nonce}}"}""");
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        try
        {
            Uri address = new UriBuilder(Uri.UriSchemeHttp, nodes.Addresses.Http(origin).Host, nodes.Addresses.Http(origin).Port,
                "/api/v11/transactions").Uri;
            using HttpResponseMessage reply = await _client.PostAsync(address, content);
            return reply.StatusCode;
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    private static int Setting(string name, int otherwise) =>
        int.TryParse(Environment.GetEnvironmentVariable(name), out int value) ? value : otherwise;
}
