using System.Net;
using System.Net.Http;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Node.Transactions;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>Validators and a business node of an application, each in a process of its own, and a client that sends calls.</summary>
internal sealed class ApplicationNetwork(int validators, params string[] settings) : IAsyncDisposable
{
    public const int Accounts = 20;

    private readonly HttpClient _client = new();
    private readonly Dictionary<NodeId, Container> _containers = [];
    private Uri? _submissions;
    private long _nonce;
    private int _files;

    public static NodeId Business => NodeId.Business(1);

    public OperatedNetwork Operated { get; } = new(validators + 1);

    public NodeId[] All { get; } = [.. Enumerable.Range(1, validators).Select(NodeId.Validator), Business];

    /// <summary>The latest process of each node.</summary>
    public Dictionary<NodeId, CommandProcess> Processes { get; } = [];

    /// <summary>The value of <c>execution</c> for the nodes that start from now on.</summary>
    public string Execution { get; set; } = "{}";

    /// <summary>Keys of <c>storage</c>. By default no checkpoint is written, so each start executes the whole log again.</summary>
    public string Storage { get; init; } = "state: memory, checkpointInterval: 10m";

    public void Start(IApplication application, params NodeId[] nodes)
    {
        string file = Write(application, name => Operated.Write(name, $"{ScenarioOf(application)}\nexecution: {Execution}", settings));
        foreach (NodeId node in nodes)
            Processes[node] = Operated.Start(_containers[node], file, ApplicationProgram.Path, ApplicationProgram.ArgumentFor(application));
    }

    /// <summary>Starts all nodes with the first <see cref="Tally"/> on the previous release. If that is not built, this build stands in
    /// for it.</summary>
    public void StartPreviousRelease()
    {
        string file = Write(Tally.First, name => Operated.WriteForAnyRelease(name, ScenarioOf(Tally.First)));
        string standIn = ApplicationProgram.ArgumentFor(Tally.First);
        string[] options = [.. settings.SelectMany(setting => new[] { "--set", setting })];
        foreach (NodeId node in All)
        {
            Processes[node] = ApplicationProgram.OfPreviousRelease is { } program
                ? Operated.Start(_containers[node], file, program, options)
                : Operated.Start(_containers[node], file, ApplicationProgram.Path, [standIn, .. options]);
        }
    }

    public Task StopAsync(params NodeId[] nodes) => Operated.StopAsync([.. nodes.Select(node => _containers[node])]);

    public Task KillAsync(params NodeId[] nodes) => Operated.KillAsync([.. nodes.Select(node => _containers[node])]);

    public async Task UntilReadyAsync(params NodeId[] nodes)
    {
        await Operated.UntilReadyAsync(nodes.Select(node => _containers[node]));
        _submissions ??= new Uri($"{(await Operated.GetAsync(Business, "/api/v11/info"))!["network"]!["api_endpoint"]}/transactions");
    }

    /// <summary>Starts a node that must refuse its folder and leave it unchanged. Returns its log.</summary>
    public async Task<string> RefusalAsync(IApplication application, NodeId node)
    {
        string[] before = FolderContent.Of(Operated[$"data/{node}"]);
        Start(application, node);
        CommandOutcome refused = (await Processes[node].EndAsync()).Exits(ExitCode.Usage);
        Assert.Equal(before, FolderContent.Of(Operated[$"data/{node}"]));
        return refused.Error;
    }

    /// <summary>Sends a call until the node takes or refuses it. Returns the path of its status; null if it is malformed.</summary>
    public async Task<string?> SendAsync(int kind, int[] writes, int[] reads, byte[] data, params string[] keys)
    {
        var call = new Transaction { Kind = kind, Writes = writes, Reads = reads, Data = data, WriteKeys = keys };
        byte[] raw = new byte[CallLimits.SizeOf(call)];
        Call.Write(raw, call, (ulong)Interlocked.Increment(ref _nonce));
        string? status = null;
        await Operated.UntilAsync(
            async () =>
            {
                using HttpResponseMessage reply = await _client.PostAsJsonAsync(_submissions, new { raw });
                status = reply.Headers.Location?.OriginalString;
                return reply.StatusCode is HttpStatusCode.Accepted or HttpStatusCode.BadRequest;
            },
            "the call is accepted or refused");
        return status;
    }

    /// <summary>Sends a call that changes account 0, and waits for its outcome.</summary>
    public async Task<string> CallAsync(int kind, params byte[] data) => await OutcomeAsync((await SendAsync(kind, [0], [], data))!);

    public async Task<string> OutcomeAsync(string status)
    {
        string? outcome = null;
        await Operated.UntilAsync(
            async () => (outcome = (string?)(await Operated.GetAsync(Business, status))?["outcome"]) is not null, "the call has an outcome");
        return outcome!;
    }

    /// <summary>What account 0 has gained.</summary>
    public async Task<long> GainAsync()
    {
        long? balance = null;
        await Operated.UntilAsync(
            async () => (balance = (long?)(await Operated.GetAsync(Business, "/api/v11/accounts/0"))?["balance"]) is not null,
            "the balance is shown");
        return balance!.Value - LedgerSetup.InitialBalance;
    }

    /// <summary>Waits until nodes have the same entries and balances, and returns their last entry.</summary>
    public async Task<long> UntilEqualAsync(params NodeId[] nodes)
    {
        JsonNode?[] states = [];
        await Operated.UntilAsync(
            async () =>
            {
                states = await Task.WhenAll(nodes.Select(node => Operated.GetAsync(node, "/api/v11/state/hash")));
                return states[0] is not null
                    && states.Select(s => $"{s?["lastApplied"]} {s?["stateHash"]} {s?["balancesHash"]}").ToHashSet().Count == 1;
            },
            "all nodes have the same state");
        return (long)states[0]!["lastApplied"]!;
    }

    public Task UntilLoggedAsync(NodeId node, string text) =>
        Operated.UntilAsync(() => Task.FromResult(Processes[node].HasSaid(text)), $"{node} logs: {text}");

    public Task UntilUnreadyAsync(NodeId node, string reason) => Operated.UntilAsync(
        async () => $"{(await Operated.GetAsync(node, "/q/health/ready"))?["checks"]?[0]?["data"]?["reason"]}"
            .Contains(reason, StringComparison.Ordinal),
        $"{node} is not ready because of: {reason}");

    public ValueTask DisposeAsync()
    {
        _client.Dispose();
        return Operated.DisposeAsync();
    }

    /// <summary>Writes a new scenario file while an application is hosted, and returns its name.</summary>
    private string Write(IApplication application, Func<string, IReadOnlyList<Container>> write)
    {
        string file = $"network-{++_files}.yaml";
        foreach (Container container in HostedApplication.Of(application).During(() => write(file)))
            _containers[container.Nodes[0]] = container;
        return file;
    }

    private string ScenarioOf(IApplication application) => $$"""
        schema: aurigraph.sim/1
        name: hosted
        application: {{application.Name}}
        deployment:
          containers:
            - { role: validator, count: {{validators}}, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 2s, heartbeat: 200ms }
        batching: { maxDelay: 10ms }
        crypto: { scheme: none }
        storage: { {{Storage}}, cache: 8MB, writeBuffer: 4MB }
        workload: { accounts: { count: {{Accounts}} }, stages: [ { rate: 1K/s, for: rest } ] }
        """;
}
