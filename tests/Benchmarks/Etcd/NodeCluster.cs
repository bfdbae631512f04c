using System.Diagnostics;
using System.Net.Http;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Benchmarks.Etcd;

/// <summary>Three validators, started with <c>node</c> and loaded with <c>drive</c> of the measured program.</summary>
internal sealed class NodeCluster : ICluster
{
    private const int GrpcOffset = 3 * LiveSettings.PortsPerNode;

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly EtcdSettings _settings;
    private readonly IReadOnlyDictionary<string, string> _environment;
    private readonly string _folder;
    private readonly string _scenario;
    private readonly int _firstPort = FreePorts.Find(GrpcOffset + 3) ?? throw new IOException("No ports are free.");
    private int _drivers;

    /// <summary>Starts the nodes in an empty folder.</summary>
    public NodeCluster(EtcdSettings settings, string folder)
    {
        (_settings, _folder, _scenario) = (settings, folder, Path.Combine(folder, "scenario.yaml"));
        _environment = settings.EnvironmentFile is null
            ? NodeVariables.Of(ScenarioReader.ReadText(Scenario, "scenario").Experiment!.Deployment.Containers[0])
                .ToDictionary(StringComparer.Ordinal)
            : File.ReadLines(settings.EnvironmentFile).Select(l => l.Split('=', 2)).Where(p => p.Length == 2)
                .ToDictionary(p => p[0], p => p[1], StringComparer.Ordinal);
        File.WriteAllText(_scenario, Scenario);
        Members = [.. Enumerable.Range(0, 3).Select(NameOf).Select(name => new ServerProcess(
            settings.Program, ["node", "--config", _scenario, "--id", name, "--data", Path.Combine(folder, name), .. settings.Overrides],
            _environment, Path.Combine(folder, $"{name}.log")))];
    }

    /// <inheritdoc/>
    public IReadOnlyList<ServerProcess> Members { get; }

    private int WarmupSeconds => _settings.Puts > 0 ? EtcdSettings.PutWarmupSeconds : EtcdSettings.WarmupSeconds;

    private string Scenario => $$"""
        schema: aurigraph.sim/1
        name: beside-etcd
        warmup: {{WarmupSeconds}}s
        duration: {{EtcdSettings.StageSeconds - WarmupSeconds}}s
        drain: 30s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: {{(_settings.Puts > 0 ? _settings.MemoryMb : 1_000)}}MB }
        consensus: { electionTimeout: {{EtcdSettings.ElectionTimeoutMs}}ms, heartbeat: {{EtcdSettings.HeartbeatMs}}ms }
        {{(_settings.Puts > 0 ? Puts : Transfers)}}

        """;

    private string Transfers => $$"""
        batching: { maxTransactions: {{_settings.BatchMax}} }
        storage: { cache: 32MB, writeBuffer: 16MB }
        workload:
          submitTo: validator
          arrival: constant
          accounts: { count: {{EtcdSettings.Accounts}}, skew: none }
          stages: [ { rate: {{_settings.Rate}}/s, for: rest } ]
        live: { basePort: {{_firstPort}} }
        """;

    /// <summary>etcd caches its keys in whatever memory it has left. A node gets a third of its memory as its cache.</summary>
    private string Puts => $$"""
        batching: { maxTransactions: {{_settings.Puts}}, maxDelay: 100ms }
        storage: { state: memory, cache: {{_settings.MemoryMb / 3}}MB, writeBuffer: {{Math.Min(64, _settings.MemoryMb / 16)}}MB }
        crypto: { scheme: none }
        workload:
          submitTo: validator
          client: { protocol: grpc-batch }
          arrival: { closed: { clients: {{_settings.Puts * _settings.OpenBatches}}, think: 0s } }
          accounts: { count: {{EtcdSettings.Accounts}}, skew: none }
          records: { existing: {{_settings.Keys}} }
          mix: [ { name: put, share: 100%, writes: 0, records: { changes: 1, size: {{_settings.PutBytes}}B } } ]
          stages: [ { rate: 1M/s, for: rest } ]
        live: { basePort: {{_firstPort}}, grpcPort: {{_firstPort + GrpcOffset}} }
        """;

    /// <inheritdoc/>
    public async Task<MemberStatus?> StatusAsync(int member)
    {
        string home = $"http://127.0.0.1:{PortOf(member) + 2}";
        try
        {
            // Fails until the node is ready.
            await _http.GetStringAsync(new Uri($"{home}/q/health/ready")).ConfigureAwait(false);
            string reply = await _http.GetStringAsync(new Uri($"{home}/api/v11/consensus/status")).ConfigureAwait(false);
            JsonNode status = JsonNode.Parse(reply)!;
            return new MemberStatus((string?)status["state"] == "leader", (long)status["currentTerm"]!, (long)status["commitIndex"]!);
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public async Task<double> LoadAsync(int leader) => (double)(await DriveAsync(leader).ConfigureAwait(false))["finalityMs"]!["p50"]!;

    /// <summary>Runs a stage that is not measured. Each node has its records when it is ready, but only puts bring them into its cache, as
    /// they do for etcd.</summary>
    public Task FillAsync(int leader) => DriveAsync(leader);

    /// <inheritdoc/>
    public async Task<(double PerSecond, long All)> SaturateAsync(int leader)
    {
        JsonNode figures = await DriveAsync(leader).ConfigureAwait(false);
        return ((double)figures["acknowledgedTps"]!, (long)figures["acknowledged"]!);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (ServerProcess member in Members)
            member.Dispose();
        _http.Dispose();
    }

    private static string NameOf(int member) => $"validator-{member + 1}";

    /// <summary>Runs one stage, and returns the figures of the driver.</summary>
    private async Task<JsonNode> DriveAsync(int leader)
    {
        var start = new ProcessStartInfo(_settings.Program,
        [
            "drive", _scenario, "--target", $"{NameOf(leader)}=127.0.0.1:{PortOf(leader) + 1}", "--driver", $"{++_drivers}",
            "--out", _folder, "--json", .. _settings.Overrides,
        ])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach ((string name, string value) in _environment)
            start.Environment[name] = value;
        using Process driver = Process.Start(start) ?? throw new InvalidOperationException($"{_settings.Program} did not start.");
        Task<string> remarks = driver.StandardError.ReadToEndAsync();
        string output = await driver.StandardOutput.ReadToEndAsync().ConfigureAwait(false);
        await driver.WaitForExitAsync().ConfigureAwait(false);
        JsonNode? figures = driver.ExitCode == 0 ? JsonNode.Parse(output) : null;
        return figures is not null && (long)figures["acknowledged"]! == (long)figures["submitted"]!
            ? figures
            : throw new InvalidOperationException($"Not all transactions were acknowledged; drive exited with {driver.ExitCode}: {output}"
                + await remarks.ConfigureAwait(false));
    }

    private int PortOf(int member) => _firstPort + (member * LiveSettings.PortsPerNode);
}
