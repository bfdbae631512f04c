using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net.Http;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>All nodes of a scenario in this process, observed through their HTTP endpoints.</summary>
internal sealed class RunningNodes : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    // A new connection per request: a node under attack could close a kept one.
    private readonly HttpClient _client = new(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.Zero });
    private readonly List<(NodeId Id, NodeHost Host)> _nodes = [];
    private readonly ConcurrentQueue<string> _failures = new();
    private readonly ConcurrentQueue<string> _log = new();
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("aurigraph-nodes-");

    private RunningNodes(ScenarioReading reading) =>
        (Experiment, Digest, Addresses) = (reading.Experiment!, ScenarioDigest.Of(reading.ResolvedYaml),
            new AddressBook(reading.Experiment!));

    public ExperimentDefinition Experiment { get; private set; }

    public ReadOnlyMemory<byte> Digest { get; private set; }

    public AddressBook Addresses { get; private set; }

    /// <summary>The folder that holds the data folders of all nodes.</summary>
    public string Data => _data.FullName;

    /// <summary>All log lines of the nodes so far.</summary>
    public IReadOnlyCollection<string> Log => _log;

    /// <summary>The nodes that may stop by themselves without failing the test, each with its cause once it has.</summary>
    public ConcurrentDictionary<NodeId, Exception?> MayBreak { get; } = new();

    /// <summary>Whether nodes that start from now on obey <see cref="Cut"/>.</summary>
    public bool TakesFaults { get; set; }

    /// <summary>Starts the nodes on free ports one after another, so that the last ones start after the election, and waits until all are
    /// ready.</summary>
    public static async Task<RunningNodes> StartAsync(string scenario, int count)
    {
        RunningNodes running = Of(scenario, count);
        NodeId[] all = [.. running.Experiment.Deployment.AllNodes];
        foreach (NodeId node in all)
            await running.StartAsync(node);
        await running.UntilReadyAsync(all);
        return running;
    }

    /// <summary>Reserves free ports without starting any node.</summary>
    public static RunningNodes Of(string scenario, int count, params string[] overrides)
    {
        int port = FreePorts.Find(count * LiveSettings.PortsPerNode)!.Value;
        return new RunningNodes(
            ScenarioReader.Read(scenario, [.. overrides, $"live.basePort={port.ToString(CultureInfo.InvariantCulture)}"]));
    }

    /// <summary>Takes a scenario that has its addresses, without starting any node.</summary>
    public static RunningNodes Of(ScenarioReading reading) => new(reading);

    /// <summary>Gives another scenario to the nodes that start from now on. Running nodes must keep their addresses in it.</summary>
    public RunningNodes Use(ScenarioReading reading)
    {
        (Experiment, Digest, Addresses) =
            (reading.Experiment!, ScenarioDigest.Of(reading.ResolvedYaml), new AddressBook(reading.Experiment!));
        return this;
    }

    /// <summary>The data folder of a node.</summary>
    public string FolderOf(NodeId node) => Path.Combine(Data, node.ToString());

    /// <summary>Starts a node on its own data.</summary>
    /// <param name="node">The node.</param>
    /// <param name="digest">The scenario digest that it announces; null: the right one.</param>
    public Task StartAsync(NodeId node, byte[]? digest = null)
    {
        var host = new NodeHost(new NodeHostOptions
        {
            Experiment = Experiment,
            Digest = digest ?? Digest,
            Nodes = [node],
            DataFolder = FolderOf,
            Version = "0",
            TakesFaults = TakesFaults,
            Broken = (_, cause) =>
            {
                if (!MayBreak.TryUpdate(node, cause, null))
                    _failures.Enqueue($"{node} stopped: {cause}");
            },
            Logs = NodeLogs.To(_log.Enqueue, LogLevel.Information),
        });
        _nodes.Add((node, host));
        return host.StartAsync(node);
    }

    /// <summary>Stops a node.</summary>
    public async Task StopAsync(NodeId node)
    {
        (NodeId Id, NodeHost Host) found = _nodes.Single(n => n.Id == node);
        _nodes.Remove(found);
        await found.Host.DisposeAsync();
    }

    /// <summary>Loses all messages from one node to another for which a condition is true, and no others.</summary>
    public void Cut(Func<NodeId, NodeId, bool> isCut)
    {
        foreach ((NodeId node, NodeHost host) in _nodes)
            host.Obey(node, new PathsOrder([.. _nodes.Where(peer => peer.Id != node).Select(peer => new PathRule(
                peer.Id, isCut(node, peer.Id), isCut(peer.Id, node), null, null, null, Bandwidth.Unlimited, Duration.Zero))]));
    }

    /// <summary>Waits until the given nodes are ready.</summary>
    public async Task UntilReadyAsync(params NodeId[] nodes)
    {
        foreach (NodeId node in nodes)
            await UntilAsync(() => IsReadyAsync(node), $"{node} is ready");
    }

    /// <summary>The current leader.</summary>
    public async Task<NodeId> LeaderAsync()
    {
        string status = await _client.GetStringAsync(At(_nodes[0].Id, "/api/v11/consensus/status"));
        return NodeId.TryParse((string?)JsonNode.Parse(status)!["leaderId"], out NodeId leader)
            ? leader : throw new InvalidOperationException($"No leader is known: {status}");
    }

    /// <summary>The reply of an endpoint.</summary>
    public async Task<JsonNode> GetAsync(NodeId node, string path) => JsonNode.Parse(await _client.GetStringAsync(At(node, path)))!;

    /// <summary>Posts a transaction, and waits until it is final.</summary>
    public async Task FinalizeAsync<T>(NodeId node, T transaction)
    {
        using HttpResponseMessage reply = await _client.PostAsJsonAsync(At(node, "/api/v11/transactions"), transaction);
        string status = reply.EnsureSuccessStatusCode().Headers.Location!.OriginalString;
        await UntilAsync(async () => (string?)(await GetAsync(node, status))["status"] == "FINALIZED", $"{transaction} is final");
    }

    /// <summary>Posts a transaction that must be refused for now, and returns the reply.</summary>
    public async Task<string> RefusalAsync<T>(NodeId node, T transaction)
    {
        using HttpResponseMessage reply = await _client.PostAsJsonAsync(At(node, "/api/v11/transactions"), transaction);
        Assert.Equal(System.Net.HttpStatusCode.ServiceUnavailable, reply.StatusCode);
        return await reply.Content.ReadAsStringAsync();
    }

    /// <summary>The sum of a metric over all labels and nodes.</summary>
    public async Task<double> SumAsync(string metric, params NodeId[] nodes)
    {
        double sum = 0;
        foreach (NodeId node in nodes)
        {
            string text = await _client.GetStringAsync(At(node, "/q/metrics"));
            sum += text.Split('\n').Where(l => l.StartsWith(metric + "{", StringComparison.Ordinal))
                .Sum(l => double.Parse(l[(l.LastIndexOf(' ') + 1)..], CultureInfo.InvariantCulture));
        }
        return sum;
    }

    /// <summary>Waits for a condition. Fails when a node breaks in the meantime.</summary>
    public async Task UntilAsync(Func<Task<bool>> condition, string what)
    {
        var waited = Stopwatch.StartNew();
        using PeriodicTimer pause = new(Pause);
        while (!await condition())
        {
            Assert.Empty(_failures);
            if (waited.Elapsed > Timeout)
                Assert.Fail(
                    $"This did not happen within {Timeout.TotalSeconds} s: {what}. Nodes: {string.Join(' ', await Task.WhenAll(_nodes.Select(n => _client.GetStringAsync(At(n.Id, "/api/v11/consensus/status")))))}");
            await pause.WaitForNextTickAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        foreach ((_, NodeHost host) in _nodes)
            await host.DisposeAsync();
        _data.Delete(recursive: true);
    }

    private async Task<bool> IsReadyAsync(NodeId node)
    {
        using HttpResponseMessage reply = await _client.GetAsync(At(node, "/q/health/ready"));
        return reply.IsSuccessStatusCode;
    }

    private Uri At(NodeId node, string path) =>
        new(new UriBuilder(Uri.UriSchemeHttp, Addresses.Http(node).Host, Addresses.Http(node).Port).Uri, path);
}
