using System.Diagnostics;
using System.Net;
using System.Net.Http;
using System.Text;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Transactions;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Storage.Audits;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A network as an operator runs it: one process of <c>node</c> for each container, from changing files, under load.</summary>
internal sealed class OperatedNetwork : IAsyncDisposable
{
    private const string Secret = "cluster.secret";
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(3);

    private readonly ScenarioFolder _folder = ScenarioFolder.With(Secret, string.Concat(Enumerable.Repeat("5a", 32)));
    private readonly HttpClient _client = new(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.Zero });
    private readonly Dictionary<string, CommandProcess> _running = [];
    private readonly Dictionary<NodeId, int> _ports = [];
    private readonly Dictionary<string, ScenarioReading> _files = [];
    private readonly List<LoadDriver> _drivers = [];
    private bool _hasOrderedNonces;
    private readonly int _firstPort;
    private int _placed;
    private int _endedDrivers;

    /// <summary>Reserves the ports of at most this many nodes.</summary>
    public OperatedNetwork(int nodes) => _firstPort = FreePorts.Find(nodes * LiveSettings.PortsPerNode)!.Value;

    /// <summary>Transactions that were acknowledged so far.</summary>
    public long Acknowledged => _drivers.Sum(d => d.Acknowledged.Count);

    /// <summary>The path of a file or folder of the operator, such as <c>data/slim-1</c>.</summary>
    public string this[string name] => _folder[name];

    /// <summary>Gives a node other ports in the files that are written from now on. They count as those of one more node.</summary>
    public void Move(NodeId node) => _ports[node] = _firstPort + (_placed++ * LiveSettings.PortsPerNode);

    /// <summary>Runs <c>node --verify</c> on a folder with the data of a node.</summary>
    public Task<CommandOutcome> VerifyAsync(NodeId node, string file, string data = "data") =>
        CommandProcess.RunAsync(_folder.Path, "node", "--config", file, "--data", $"{data}/{node}", "--id", node.ToString(), "--verify");

    /// <summary>Writes a scenario in which nodes of earlier files keep their addresses, and returns its containers.</summary>
    public IReadOnlyList<Container> Write(string file, string scenario, params string[] overrides)
    {
        ScenarioReading plain = ScenarioReader.ReadText(scenario, file, overrides);
        Assert.True(plain.IsValid, string.Join('\n', plain.Errors));
        NodeId[] nodes = [.. plain.Experiment.Deployment.AllNodes];
        foreach (NodeId node in nodes.Where(n => !_ports.ContainsKey(n)))
            Move(node);
        string addresses = AddressesOf(nodes);
        _files[file] =
            ScenarioReader.ReadText(scenario, file, [.. overrides, $"live.addresses=[{addresses}]", $"live.secret={_folder[Secret]}"]);
        File.WriteAllText(_folder[file], _files[file].ResolvedYaml);
        return plain.Experiment.Deployment.Containers;
    }

    /// <summary>Writes a scenario without the defaults of this build, whose keys an earlier release may not know. The test's own
    /// driver gets the nonces with which the previous release founds a ledger, as the command `drive` would.</summary>
    public IReadOnlyList<Container> WriteForAnyRelease(string file, string scenario)
    {
        IReadOnlyList<Container> containers = UpgradeTests.Obstacle is null && !scenario.Contains("nonces:", StringComparison.Ordinal)
            ? Write(file, scenario, "storage.nonces=any") : Write(file, scenario);
        string addresses = AddressesOf(containers.SelectMany(c => c.Nodes));
        File.WriteAllText(_folder[file], $"{scenario}\nlive: {{ addresses: [{addresses}], secret: '{_folder[Secret]}' }}\n");
        return containers;
    }

    /// <summary>Starts the process of a container.</summary>
    /// <param name="container">The container.</param>
    /// <param name="file">Its scenario.</param>
    /// <param name="program">The aurigraph-sim.dll of another build; null for this one.</param>
    /// <param name="options">Further arguments.</param>
    public CommandProcess Start(Container container, string file, string? program = null, params string[] options)
    {
        string data = container.Nodes.Count == 1 ? $"data/{container.Nodes[0]}" : "data";
        return _running[container.Id] = CommandProcess.StartThrough(RolledOutHost.Through(program), _folder.Path,
            ["node", "--config", file, "--data", data, .. options, "--id", .. container.Nodes.Select(n => n.ToString())]);
    }

    /// <summary>Stops the processes of containers, which must not have failed.</summary>
    public async Task StopAsync(IReadOnlyList<Container> containers)
    {
        await Task.WhenAll(containers.Select(c => _running[c.Id].SignalAsync("TERM")));
        foreach (Container container in containers)
        {
            (await _running[container.Id].EndAsync()).Exits(0);
            _running[container.Id].Dispose();
            _running.Remove(container.Id);
        }
    }

    /// <summary>Kills the processes of containers. That saves the seconds in which they would leave the cluster.</summary>
    public async Task KillAsync(IReadOnlyList<Container> containers)
    {
        foreach (Container container in containers)
        {
            _running.Remove(container.Id, out CommandProcess? process);
            using CommandProcess killed = process!;
            await killed.SignalAsync("KILL");
            await killed.EndAsync();
        }
    }

    /// <summary>Restarts containers at once, and requires that transactions become final while they are away.</summary>
    public async Task RestartAsync(IReadOnlyList<Container> containers, string file, string? program = null, params string[] options)
    {
        await StopAsync(containers);
        await ServesAsync($"{containers[0].Id} is down");
        foreach (Container container in containers)
            Start(container, file, program, options);
        await UntilReadyAsync(containers);
    }

    /// <summary>Sends the load of a file to the business nodes among some containers, until the audit.</summary>
    public async Task LoadAsync(string file, IEnumerable<Container> containers)
    {
        ScenarioReading reading = _files[file];
        var addresses = new AddressBook(reading.Experiment!);
        var targets = containers.Where(c => c.Role == NodeRole.Business).SelectMany(c => c.Nodes).ToDictionary(n => n, addresses.Peers);
        var driver = new LoadDriver(
            reading.Experiment!, ScenarioDigest.Of(reading.ResolvedYaml), targets, null, (uint)_drivers.Count, _ => { });
        _drivers.Add(driver);
        _hasOrderedNonces = reading.Experiment!.Storage.Nonces == NonceRule.Ordered;
        await driver.ConnectAsync(CancellationToken.None);
        driver.Start(MonotonicClock.Instance.Now);
        await UntilAsync(() => Task.FromResult(driver.Acknowledged.Count > 0), "the first transaction is final");
    }

    /// <summary>Waits until 100 more transactions are acknowledged. That is more than were under way.</summary>
    public Task ServesAsync(string when)
    {
        long due = Acknowledged + 100;
        return UntilAsync(() => Task.FromResult(Acknowledged >= due), $"transactions become final while {when}");
    }

    /// <summary>The reply of an endpoint, whatever its status; null if the node does not answer.</summary>
    public async Task<JsonNode?> GetAsync(NodeId node, string path)
    {
        try
        {
            using HttpResponseMessage reply = await _client.GetAsync(new Uri($"http://127.0.0.1:{_ports[node] + 2}{path}"));
            return JsonNode.Parse(await reply.Content.ReadAsStringAsync());
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    /// <summary>Posts JSON to a node that answers.</summary>
    public async Task<(HttpStatusCode Status, JsonNode? Reply)> PostAsync(NodeId node, string path, string json)
    {
        using StringContent content = new(json, Encoding.UTF8, "application/json");
        using HttpResponseMessage reply = await _client.PostAsync(new Uri($"http://127.0.0.1:{_ports[node] + 2}{path}"), content);
        return (reply.StatusCode, JsonNode.Parse(await reply.Content.ReadAsStringAsync()));
    }

    /// <summary>The metrics of a node that answers, as text.</summary>
    public Task<string> MetricsAsync(NodeId node) => _client.GetStringAsync(new Uri($"http://127.0.0.1:{_ports[node] + 2}/q/metrics"));

    /// <summary>The protocol versions of a node.</summary>
    public async Task<JsonNode?> ProtocolAsync(NodeId node) => (await GetAsync(node, "/api/v11/info"))?["protocol"];

    /// <summary>Whether a node is ready. A validator is only if it votes.</summary>
    public async Task<bool> IsReadyAsync(NodeId node) => (string?)(await GetAsync(node, "/q/health/ready"))?["status"] == "UP";

    public async Task UntilReadyAsync(IEnumerable<Container> containers)
    {
        foreach (NodeId node in containers.SelectMany(c => c.Nodes))
            await UntilAsync(() => IsReadyAsync(node), $"{node} is ready");
    }

    /// <summary>Waits for a condition. If it does not come true, the failure has the ends of the logs.</summary>
    public async Task UntilAsync(Func<Task<bool>> condition, string what)
    {
        var waited = Stopwatch.StartNew();
        using PeriodicTimer pause = new(TimeSpan.FromMilliseconds(100));
        while (!await condition())
        {
            if (waited.Elapsed > Limit)
                Assert.Fail($"This did not happen within {Limit}: {what}.\n{string.Join('\n', _running.Values.Select(p => p.LastSaid))}");
            await pause.WaitForNextTickAsync();
        }
    }

    /// <summary>Ends the load.</summary>
    public async Task EndLoadAsync()
    {
        LoadDriver[] running = [.. _drivers.Skip(_endedDrivers)];
        _endedDrivers = _drivers.Count;
        Array.ForEach(running, d => d.Stop());
        await UntilAsync(() => Task.FromResult(running.All(d => d.Open == 0)), "nothing is under way");
        await Task.WhenAll(running.Select(d => d.DisconnectAsync()));
    }

    /// <summary>Waits until the nodes of containers have one state, and returns its hash.</summary>
    public async Task<string> UntilEqualAsync(IReadOnlyList<Container> containers)
    {
        NodeId[] nodes = [.. containers.SelectMany(c => c.Nodes)];
        (long? Applied, string? Hash)[] states = [];
        await UntilAsync(
            async () => (states = [.. (await Task.WhenAll(nodes.Select(n => GetAsync(n, "/api/v11/state/hash"))))
                .Select(s => ((long?)s?["lastApplied"], (string?)s?["stateHash"])).Distinct()]) is [(not null, _)],
            "all nodes have the same state");
        return states[0].Hash!;
    }

    /// <summary>Ends the load, waits until the containers have one state, and stops them. Then requires every acknowledged transaction in
    /// the log of each of their validators.</summary>
    /// <returns>The figures of the load.</returns>
    public async Task<string> AuditAsync(IReadOnlyList<Container> containers)
    {
        await EndLoadAsync();
        await UntilEqualAsync(containers);
        NodeId[] nodes = [.. containers.SelectMany(c => c.Nodes)];
        await StopAsync(containers);
        ulong[] acknowledged = [.. _drivers.SelectMany(d => d.Acknowledged.Ranges)
            .SelectMany(r => Enumerable.Range(0, r.Count).Select(i => r.First + (ulong)i))
            .Select(serial => _hasOrderedNonces ? PayerLane.NonceOf(serial) : serial)];
        Assert.NotEmpty(acknowledged);
        foreach (NodeId validator in nodes.Where(n => n.Role == NodeRole.Validator))
            Assert.Empty(acknowledged.Except(NoncesIn(_folder[$"data/{validator}"], _files.Values.First().Experiment!)));
        return string.Join('\n', _drivers.Select(d => d.Figures()).Select(f => $"submitted {f.Submitted}, acknowledged {f.Acknowledged}, "
            + $"refused {f.Refused.Values.Sum()}, in {f.WindowSeconds:0} s; "
            + $"finality p50 {f.Finality.P50:0} ms, max {f.Finality.Max:0} ms"));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (LoadDriver driver in _drivers)
            await driver.DisposeAsync();
        foreach (CommandProcess process in _running.Values)
            process.Dispose();
        _client.Dispose();
        _folder.Dispose();
    }

    private string AddressesOf(IEnumerable<NodeId> nodes) =>
        string.Join(", ", nodes.Select(n => $"{{ node: {n}, at: \"127.0.0.1:{_ports[n]}\" }}"));

    /// <summary>The nonces of the transactions in the log of a stopped validator.</summary>
    public static List<ulong> NoncesIn(string folder, ExperimentDefinition experiment)
    {
        int size = (int)(experiment.Workload.TransactionSize + experiment.Crypto.SignatureSize).Bytes;
        using var disk = StoppedNode.Open(folder, TimeProvider.System);
        List<ulong> nonces = [];
        foreach (CommittedEntry entry in disk.CommittedLog(disk.Entries.Last().Index))
        {
            ReadOnlySpan<byte> content = entry.Body is { } body ? body.Payload.Content.Span : [];
            foreach (Range range in new TransactionRanges(content, size))
                nonces.Add(Transfer.Read(content[range]).Nonce);
        }
        return nonces;
    }
}
