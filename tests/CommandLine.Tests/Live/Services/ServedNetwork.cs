using System.Net;
using System.Net.Http;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>A validator, two business nodes and a slim node with services, and a client of theirs.</summary>
internal sealed class ServedNetwork : IAsyncDisposable
{
    public const string Scenario = """
        schema: aurigraph.sim/1
        name: served
        duration: 10m
        deployment:
          containers:
            - { role: validator, cores: 2, memory: 1GB }
            - { role: business, count: 2, cores: 2, memory: 1GB }
            - { role: slim, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 500ms, heartbeat: 100ms, retainedEntries: 100K }
        crypto: { scheme: none }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
        runtime: { base: 50MB }
        node: { threads: 16 }
        workload: { accounts: { count: 1K, skew: none }, stages: [ { rate: 1/s, for: rest } ] }

        """;

    public static readonly NodeId Validator = NodeId.Validator(1), First = NodeId.Business(1), Second = NodeId.Business(2);

    private readonly HttpClient _client = new();
    private readonly ScenarioFolder _folder = ScenarioFolder.With("served.yaml", Scenario);
    private readonly string[] _settings;

    public ServedNetwork(params string[] settings) => (_settings, Nodes) = (settings, RunningNodes.Of(_folder["served.yaml"], 4, settings));

    public RunningNodes Nodes { get; }

    /// <summary>The working directory of <see cref="StartProcess"/>.</summary>
    public string Folder => _folder.Path;

    public static string SettingOf(PostgresSettings database) => $"live.postgres={{ at: '127.0.0.1:{database.Address.Port}', "
        + $"database: {database.Database}, password: '{database.PasswordFile}' }}";

    /// <summary>Starts all nodes but the slim one, in this process.</summary>
    public async Task StartAsync()
    {
        foreach (NodeId node in (NodeId[])[Validator, First, Second])
            await Nodes.StartAsync(node);
        await Nodes.UntilReadyAsync(Validator, First, Second);
    }

    /// <summary>Starts a node in a process of its own.</summary>
    public CommandProcess StartProcess(NodeId node) => CommandProcess.Start(Folder,
    [
        "node", "--config", "served.yaml", "--id", node.ToString(), "--data", Nodes.FolderOf(node),
        .. _settings.Append($"live.basePort={Nodes.Experiment.Live.BasePort}").SelectMany(s => (string[])["--set", s]),
    ]);

    /// <summary>Submits a transfer; returns its ID, or null if the node refused it.</summary>
    public async Task<string?> SubmitAsync(NodeId node, long from, long to, long amount, long nonce)
    {
        using HttpResponseMessage reply = await _client.PostAsJsonAsync(At(node, "/api/v11/transactions"),
            new { fromAddress = $"{from}", toAddress = $"{to}", amount, nonce = $"{nonce}" });
        return reply.StatusCode == HttpStatusCode.Accepted ? (string?)JsonNode.Parse(await reply.Content.ReadAsStringAsync())!["id"] : null;
    }

    /// <summary>The status of a transaction, or else the number of the HTTP status.</summary>
    public async Task<string> StatusAsync(NodeId node, string id)
    {
        using HttpResponseMessage reply = await _client.GetAsync(At(node, $"/api/v11/transactions/{id}"));
        return reply.IsSuccessStatusCode ? (string)JsonNode.Parse(await reply.Content.ReadAsStringAsync())!["status"]!
            : $"{(int)reply.StatusCode}";
    }

    /// <summary>Waits until a node that runs in another process answers HTTP.</summary>
    public Task AnswersAsync(NodeId node) => Eventually.HoldsAsync(async () =>
    {
        Task asking = _client.GetStringAsync(At(node, "/q/metrics"));
        await asking.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return asking.IsCompletedSuccessfully;
    }, () => $"{node} answers");

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await Nodes.DisposeAsync();
        _folder.Dispose();
    }

    private Uri At(NodeId node, string path) => new($"http://127.0.0.1:{Nodes.Addresses.Http(node).Port}{path}");
}
