using System.Net;
using System.Net.Http;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Live.Network;
using Aurigraph.Live.Time;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>What clients of the public protocols get from real nodes.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class PublicClientTests
{
    private const string Alone = """
        schema: aurigraph.sim/1
        name: alone
        warmup: 0s
        duration: 1s
        deployment: { containers: [ { role: validator, cores: 2, memory: 1GB } ] }
        consensus: { electionTimeout: 500ms, heartbeat: 100ms }
        crypto: { scheme: ed25519 }
        workload: { submitTo: validator, accounts: { count: 1K }, stages: [ { rate: 300/s, for: rest } ] }
        """;

    private static readonly NodeId Only = NodeId.Validator(1);

    [Theory]
    [InlineData("http", false)]
    [InlineData("http", true)]
    [InlineData("grpc", false)]
    [InlineData("grpc-batch", false)]
    [InlineData("grpc-batch", true)]
    public async Task The_driver_speaks_each_protocol_with_the_token_and_hears_of_every_transaction(string protocol, bool usesTls)
    {
        using var folder = ScenarioFolder.With("alone.yaml", Alone);
        await File.WriteAllTextAsync(folder["token"], "0123456789abcdef");
        string[] tls = usesTls ? ["workload.client.tls=true", Certificates(folder)] : [];
        await using var nodes = RunningNodes.Of(
            folder["alone.yaml"], 1, [$"workload.client.protocol={protocol}", $"live.token={folder["token"]}", .. tls]);
        await nodes.StartAsync(Only);
        await nodes.UntilReadyAsync(Only);

        await using LoadDriver stranger = Driver(nodes, nodes.Experiment with { Live = nodes.Experiment.Live with { Token = null } });
        ConnectionException refused = await Assert.ThrowsAsync<ConnectionException>(() => stranger.ConnectAsync(CancellationToken.None));
        HttpRequestException plain = await Assert.ThrowsAsync<HttpRequestException>(() => nodes.FinalizeAsync(Only, new { }));
        Assert.Contains("only with its token", refused.Message, StringComparison.Ordinal);
        Assert.Equal(usesTls ? HttpStatusCode.Forbidden : HttpStatusCode.Unauthorized, plain.StatusCode);

        await using LoadDriver driver = Driver(nodes, nodes.Experiment);
        await driver.ConnectAsync(CancellationToken.None);
        driver.Start(MonotonicClock.Instance.Now);
        await Task.Run(driver.Finish);
        await nodes.UntilAsync(() => Task.FromResult(driver.Open == 0), "all submissions have an outcome");

        Assert.NotEqual(0, driver.Submitted);
        Assert.Equal(driver.Submitted, driver.Acknowledged.Count);
        Assert.Equal(driver.Submitted, await nodes.SumAsync("aurigraph_transactions_committed_total", Only));
    }

    [Theory]
    [InlineData("driver", "disk")]
    [InlineData("http", "memory")]
    [InlineData("grpc", "disk")]
    [InlineData("grpc-batch", "memory")]
    public async Task The_driver_gets_an_answer_to_every_query_in_each_protocol(string protocol, string state)
    {
        using var folder = ScenarioFolder.With("alone.yaml", Alone);
        await using var nodes = RunningNodes.Of(folder["alone.yaml"], 1,
            [$"workload.client.protocol={protocol}", $"storage.state={state}", "workload.queries.perTransaction=0.5"]);
        await nodes.StartAsync(Only);
        await nodes.UntilReadyAsync(Only);
        await using LoadDriver driver = Driver(nodes, nodes.Experiment);

        await driver.ConnectAsync(CancellationToken.None);
        driver.Start(MonotonicClock.Instance.Now);
        await Task.Run(driver.Finish);
        await nodes.UntilAsync(() => Task.FromResult(driver.Open == 0), "all queries have ended");

        Assert.InRange(driver.Figures().Queries!.Due, 110, 190);
        Assert.Equal(1, driver.Figures().Queries!.AnsweredShare);
    }

    [Theory]
    [InlineData("{state: memory, checkpointInterval: 5s, nonces: ordered}", "nonce-used applied", "nonce-used other", 999_910, "2")]
    [InlineData("{state: disk, cache: 16MB, writeBuffer: 8MB}", "nonce-used applied", "nonce-used other", 999_910, "2")]
    [InlineData("{nonces: any, cache: 16MB, writeBuffer: 8MB}", "repeated applied", "applied", 999_905, null)]
    public async Task A_client_learns_what_was_paid_and_what_is_left(string storage, string retry, string other, long left, string? nonce)
    {
        await using RunningNodes nodes = await SmallNetwork.StartAsync($"storage={storage}");
        (NodeId first, NodeId second) = (NodeId.Business(1), NodeId.Business(2));

        Assert.Equal("applied", await OutcomeAsync(nodes, first, amount: 90, nonce: 1));
        Assert.Equal("uncovered", await OutcomeAsync(nodes, first, amount: 2_000_000, nonce: 2));
        Assert.Equal(retry, await OutcomeAsync(nodes, second, amount: 90, nonce: 1));
        Assert.Equal(other, await OutcomeAsync(nodes, second, amount: 5, nonce: 1));

        JsonNode payer = await nodes.GetAsync(second, "/api/v11/accounts/7");
        Assert.Equal((left, nonce), ((long)payer["balance"]!, (string?)payer["lastNonce"]));
        Assert.Equal(1_000_000, (long)(await nodes.GetAsync(Only, "/api/v11/accounts/999"))["balance"]!);
        Assert.Equal(HttpStatusCode.NotFound, await nodes.StatusOfAsync(first, "/api/v11/accounts/1000"));
        Assert.Equal(HttpStatusCode.BadRequest, await nodes.StatusOfAsync(first, "/api/v11/accounts/-1"));
        Assert.Equal(HttpStatusCode.MisdirectedRequest, await nodes.StatusOfAsync(NodeId.Slim(1), "/api/v11/accounts/7"));
    }

    private static async Task<string> OutcomeAsync(RunningNodes nodes, NodeId node, long amount, int nonce)
    {
        JsonNode status = await nodes.FinalStatusAsync(node, new { fromAddress = 7, toAddress = 8, amount, nonce });
        string path = $"/api/v11/transactions/{status["id"]}";
        await nodes.UntilAsync(async () => (status = await nodes.GetAsync(node, path))["outcome"] is not null, $"{path} has an outcome");
        return $"{status["outcome"]} {status["earlier"]}".Trim();
    }

    private static LoadDriver Driver(RunningNodes nodes, ExperimentDefinition experiment) =>
        new(experiment, nodes.Digest, new Dictionary<NodeId, NodeAddress> { [Only] = nodes.Addresses.Peers(Only) }, null, 1, _ => { });

    /// <summary>Writes a certificate that is its own authority, and returns the setting that names it.</summary>
    private static string Certificates(ScenarioFolder folder)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={Only}", key, HashAlgorithmName.SHA256);
        using X509Certificate2 certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        File.WriteAllText(folder["node.pem"], certificate.ExportCertificatePem());
        File.WriteAllText(folder["node.key"], key.ExportPkcs8PrivateKeyPem());
        return $"live.certificates={{certificate: {folder["node.pem"]}, key: {folder["node.key"]}, authority: {folder["node.pem"]}}}";
    }
}
