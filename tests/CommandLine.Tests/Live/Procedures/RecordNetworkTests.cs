using System.Net;
using System.Net.Http;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Assets;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.CommandLine.Tests.Live.Grpc;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Transactions;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live.Procedures;

/// <summary>Real nodes run the registry of assets.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class RecordNetworkTests : IDisposable
{
    private const int Create = 0, Transfer = 1, Delete = 2;

    /// <summary>It has what could be mistaken for a path, a query or SQL.</summary>
    private const string Key = "../é b+c&d=%2F';--";

    private static readonly NodeId Validator = NodeId.Validator(1), First = NodeId.Business(1), Second = NodeId.Business(2);

    private readonly HttpClient _client = new();
    private readonly ScenarioFolder _folder = ScenarioFolder.With("assets.yaml", ServedNetwork.Scenario + "application: assets\n");
    private ulong _nonce;

    public void Dispose()
    {
        _client.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("storage.state=disk")]
    [InlineData("storage.state=memory")]
    [InlineData("storage={ state: memory, checkpointInterval: 100ms, nonces: ordered, cache: 16MB, writeBuffer: 8MB }")]
    public async Task An_asset_is_created_read_transferred_and_deleted_and_a_new_node_gets_all_records(string storage)
    {
        int grpcPort = FreePorts.Find(4)!.Value;
        await using RunningNodes nodes = await StartAsync(storage, "consensus.retainedEntries=2", $"live.grpcPort={grpcPort}");

        Assert.Equal("applied", await CallAsync(nodes, Create, signer: 5, Key, "<b>"u8.ToArray()));
        Assert.Equal("uncovered 1", await CallAsync(nodes, Create, signer: 6, Key, []));
        Assert.Equal("uncovered 3", await CallAsync(nodes, Transfer, signer: 6, Key, BitConverter.GetBytes(6L)));
        Assert.Equal("applied", await CallAsync(nodes, Transfer, signer: 5, Key, BitConverter.GetBytes(9L)));
        Assert.Equal("applied", await CallAsync(nodes, Delete, signer: 7, "asset/7", []));
        Assert.Equal("invalid", await CallAsync(nodes, Create, signer: 5, new string('k', 257), []));
        Assert.Equal("invalid", await CallAsync(nodes, Create, signer: 5, "large", new byte[3_000]));
        // A checkpoint takes a moment, so the node starts anew until the log no longer has the first entries for it.
        await nodes.UntilAsync(async () => await CallAsync(nodes, Delete, 1, "none", []) == "uncovered 2" && await GetsSnapshotAsync(nodes),
            "a new node gets a snapshot");
        // A node reports the hash of its balances only once it has executed an entry itself.
        Assert.Equal("applied", await CallAsync(nodes, Delete, signer: 3, "asset/3", []));
        await nodes.UntilAsync(async () => await HashAsync(nodes, Second) == await HashAsync(nodes, Validator), "the hashes are equal");

        JsonNode asset = JsonNode.Parse((string)(await ReadAsync(nodes, Second, Key))["text"]!)!;
        Assert.Equal((9, "<b>"), ((int)asset["owner"]!, (string?)asset["description"]));
        Assert.False((bool)(await ReadAsync(nodes, Second, "asset/7"))["exists"]!);
        Assert.Equal(HttpStatusCode.BadRequest, await nodes.StatusOfAsync(Second, "/api/v11/records"));
        using var grpc = new GrpcClient(grpcPort);
        Assert.StartsWith("{\"owner\":8,", (await grpc.Calls.GetRecordAsync(new() { Key = "asset/8" })).Value.ToStringUtf8(),
            StringComparison.Ordinal);
        Assert.False((await grpc.Calls.GetRecordAsync(new() { Key = "asset/7" })).HasValue);
        await nodes.StopAsync(Second);
        Assert.Empty(NodeVerification.Run(nodes.Experiment, Second, nodes.FolderOf(Second)).Damage);
    }

    [Fact]
    public async Task Each_reply_gives_back_its_room()
    {
        const int RepliesThatFit = (8 << 20) / 2_048;
        int grpcPort = FreePorts.Find(4)!.Value;
        await using RunningNodes nodes = await StartAsync($"live.grpcPort={grpcPort}");
        using var grpc = new GrpcClient(grpcPort);

        for (int i = 0; i <= RepliesThatFit; i++)
        {
            Assert.True((bool)(await ReadAsync(nodes, First, "asset/1"))["exists"]!);
            Assert.True((await grpc.Calls.GetRecordAsync(new() { Key = "asset/1" })).HasValue);
        }
    }

    [Requires(Need.Postgres)]
    public async Task The_export_has_the_calls_and_records_of_the_ledger()
    {
        using var server = new TestPostgres();
        PostgresSettings database = await server.NewDatabaseAsync();
        await using RunningNodes nodes = await StartAsync(ServedNetwork.SettingOf(database));
        await nodes.StartAsync(NodeId.Slim(1));
        async Task<string> QueryAsync(string sql) => string.Join('\n', await server.QueryAsync(database.Database, sql));

        await CallAsync(nodes, Create, signer: 5, Key, "text"u8.ToArray());
        await CallAsync(nodes, Transfer, signer: 6, Key, BitConverter.GetBytes(11L));
        await CallAsync(nodes, Create, signer: 5, "a\0b", []);
        await CallAsync(nodes, Delete, signer: 7, "asset/7", []);
        JsonNode state = await nodes.GetAsync(First, "/api/v11/state/hash");
        await nodes.UntilAsync(async () => await server.ExportedAsync(database.Database) > 0
            && await QueryAsync("SELECT count(*) FROM aurigraph_calls") == "4", "all calls are exported");

        Assert.Equal((string?)state["balancesHash"], await QueryAsync("SELECT balances_hash FROM aurigraph_export"));
        Assert.Equal("assets 1", await QueryAsync("SELECT name, version FROM aurigraph_application"));
        Assert.Equal("1000", await QueryAsync("SELECT count(*) FROM aurigraph_records"));
        Assert.Equal($"6 {Key} 11 3", await QueryAsync("SELECT payer, write_keys[1], numbers[1], result_code "
            + "FROM aurigraph_calls JOIN aurigraph_transfers USING (log_index, position) WHERE kind = 'transfer'"));
    }

    private static async Task<bool> GetsSnapshotAsync(RunningNodes nodes)
    {
        await nodes.StartAsync(Second);
        await nodes.UntilReadyAsync(Second);
        if (nodes.Log.Any(line => line.Contains("restores a snapshot", StringComparison.Ordinal)))
            return true;
        await nodes.StopAsync(Second);
        Directory.Delete(nodes.FolderOf(Second), recursive: true);
        return false;
    }

    private static async Task<string?> HashAsync(RunningNodes nodes, NodeId node) =>
        (string?)(await nodes.GetAsync(node, "/api/v11/state/hash"))["balancesHash"];

    private static Uri At(RunningNodes nodes, NodeId node, string path) => new($"http://127.0.0.1:{nodes.Addresses.Http(node).Port}{path}");

    private async Task<JsonNode> ReadAsync(RunningNodes nodes, NodeId node, string key) =>
        JsonNode.Parse(await _client.GetStringAsync(At(nodes, node, $"/api/v11/records?key={Uri.EscapeDataString(key)}")))!;

    private async Task<RunningNodes> StartAsync(params string[] settings)
    {
        RunningNodes nodes = HostedApplication.Of(new AssetRegistry()).During(() => RunningNodes.Of(_folder["assets.yaml"], 4, settings));
        await nodes.StartAsync(Validator);
        await nodes.StartAsync(First);
        await nodes.UntilReadyAsync(Validator, First);
        await nodes.UntilAgreedAsync(First);
        return nodes;
    }

    /// <summary>Returns the outcome of a call, and its result code if it has one.</summary>
    private async Task<string> CallAsync(RunningNodes nodes, int kind, int signer, string key, byte[] data)
    {
        var call = new Transaction { Kind = kind, Signer = signer, WriteKeys = new[] { key }, Data = data };
        byte[] raw = new byte[CallLimits.SizeOf(call)];
        Call.Write(raw, call, ++_nonce);
        using HttpResponseMessage reply = await _client.PostAsJsonAsync(At(nodes, First, "/api/v11/transactions"), new { raw });
        string path = reply.EnsureSuccessStatusCode().Headers.Location!.OriginalString;
        await nodes.UntilAsync(async () => (await nodes.GetAsync(First, path))["outcome"] is not null, "the call is executed");
        JsonNode status = await nodes.GetAsync(First, path);
        return $"{status["outcome"]} {status["resultCode"]}".TrimEnd();
    }
}
