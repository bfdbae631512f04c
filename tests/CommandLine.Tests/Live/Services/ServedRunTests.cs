using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Aurigraph.CommandLine.Tests.Live.Clusters;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Runs.Tests;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>Live runs and rehearsals of scenarios that have services.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class ServedRunTests : IDisposable
{
    private const string Incomplete = "live.export-incomplete";
    private const string Transfers = "SELECT count(*) FROM aurigraph_transfers";

    private readonly ScenarioFolder _folder = ScenarioFolder.With("live.yaml", """
        schema: aurigraph.sim/1
        name: live
        warmup: 0s
        duration: 2s
        drain: 60s
        deployment:
          containers:
            - { role: validator, cores: 1, memory: 1GB }
            - { role: business, cores: 1, memory: 1GB }
            - { role: slim, cores: 1, memory: 1GB }
        consensus: { electionTimeout: 500ms, heartbeat: 100ms }
        crypto: { scheme: none }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
        node: { threads: 16 }
        workload: { accounts: { count: 1K, skew: none }, stages: [ { rate: 100/s, for: rest } ] }
        """);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("run")]
    [InlineData("rehearse")]
    public async Task Services_that_do_not_answer_are_named_before_a_node_starts(string command)
    {
        using Socket postgres = Closed(), redis = Closed();

        CommandOutcome outcome = await CommandProcess.RunAsync(_folder.Path, command, "live.yaml", "--live",
            "--set", $"live.postgres.at={postgres.LocalEndPoint}", "--set", $"live.redis.at={redis.LocalEndPoint}");

        Assert.Matches($"(?s)PostgreSQL at {postgres.LocalEndPoint} does not answer.*Redis at {redis.LocalEndPoint} does not answer",
            outcome.Exits(ExitCode.Usage).Error);
    }

    [Theory]
    [InlineData("run")]
    [InlineData("rehearse")]
    public async Task In_a_cluster_the_host_that_would_use_a_service_asks_it(string command)
    {
        using Socket redis = Closed();
        using var cluster = new ClusterFolder($"live: {{ redis: {{ at: '{redis.LocalEndPoint}' }} }}");
        string address = $"127.0.0.1:{FreePorts.Find(1)}";
        foreach (string host in (string[])["h1", "h2"])
            cluster.Start([], "worker", "--join", address, "--as-host", host, "--secret", "secret");

        // The first host has only a validator.
        CommandOutcome outcome = await cluster.Start([], command, "live.yaml", "--live", "--cluster", "--listen", address,
            "--secret", "secret", "--set", "deployment.containers=[ { role: validator, host: h1, cores: 1, memory: 500MB }, "
            + "{ role: business, host: h2, cores: 1, memory: 500MB } ]").EndAsync();

        Assert.Contains($"On host h2: live.redis: Redis at {redis.LocalEndPoint} does not answer", outcome.Exits(ExitCode.Usage).Error,
            StringComparison.Ordinal);
    }

    [Requires(Need.Postgres)]
    public async Task A_run_after_its_pilot_exports_everything_and_the_next_run_is_refused()
    {
        using var server = new TestPostgres();
        PostgresSettings database = await server.NewDatabaseAsync();
        await File.WriteAllTextAsync(_folder["costs.yaml"], "base: reference\n");
        string[] run = ["run", "live.yaml", "--live", "--compare", "--costs", "costs.yaml", "--set", ServedNetwork.SettingOf(database)];

        (await CommandProcess.RunAsync(_folder.Path, run)).Exits(ExitCode.Done);
        CommandOutcome again = await CommandProcess.RunAsync(_folder.Path, run);

        JsonElement summary = LiveScenario.Summary(_folder);
        Assert.Equal([$"{summary.GetProperty("throughput").GetProperty("final")}"], await server.QueryAsync(database.Database, Transfers));
        Assert.Equal(await server.QueryAsync(database.Database, "SELECT state_hash FROM aurigraph_export"),
            summary.GetProperty("nodes").EnumerateArray().Select(n => n.GetProperty("stateHash").GetString()!).Distinct());
        Assert.DoesNotContain(Incomplete, Codes(summary));
        Assert.Matches($"holds another ledger in the database {database.Database}.*`live.postgres.database`",
            again.Exits(ExitCode.Usage).Error);
    }

    [Requires(Need.Postgres)]
    public async Task A_run_that_loses_its_database_warns()
    {
        using var server = new TestPostgres();
        PostgresSettings database = await server.NewDatabaseAsync();
        using var run = CommandProcess.Start(_folder.Path,
            ["run", "live.yaml", "--live", "--in-process", "--set", "duration=20s", "--set", ServedNetwork.SettingOf(database)]);
        await Eventually.HoldsAsync(async () => await server.ExportedAsync(database.Database) > 0, () => $"it exports: {run.LastSaid}");

        server.Kill();

        (await run.EndAsync()).Exits(ExitCode.Done);
        Assert.Contains(Incomplete, Codes(LiveScenario.Summary(_folder)));
    }

    [Requires(Need.Postgres)]
    public Task A_rehearsal_exports_its_first_run_with_the_deployment_and_no_later_one() => RehearseAsync("results", ".live-rehearsal-*-2");

    [Requires(Need.Postgres)]
    public async Task So_does_a_rehearsal_on_a_worker()
    {
        string address = $"127.0.0.1:{FreePorts.Find(1)}";
        ClusterSecret.Create(_folder["secret"]);
        using var worker =
            CommandProcess.Start(_folder.Path, ["worker", "--join", address, "--as-host", "h1", "--secret", "secret", "--dir", "h1"]);

        await RehearseAsync(
            "h1", "live-h1-*", "--cluster", "--listen", address, "--secret", "secret", "--set", "deployment.containers[*].cores=0.6");
    }

    /// <summary>Rehearses until the nodes of the second run start, in a folder below <paramref name="parent"/>.</summary>
    private async Task RehearseAsync(string parent, string pattern, params string[] more)
    {
        using var server = new TestPostgres();
        PostgresSettings database = await server.NewDatabaseAsync();
        using var rehearsal =
            CommandProcess.Start(_folder.Path, ["rehearse", "live.yaml", "--live", "--set", ServedNetwork.SettingOf(database), .. more]);
        await Eventually.HoldsAsync(() => rehearsal.HasSaid("live: 10K transactions") && SecondScenario() is { Length: > 0 },
            () => $"the second run begins: {rehearsal.LastSaid}");
        string second = SecondScenario()!;
        await Eventually.HoldsAsync(() => Directory.GetFiles(SecondFolder()!, "*.log", SearchOption.AllDirectories).Length > 0,
            () => $"its nodes start: {rehearsal.LastSaid}");
        await rehearsal.SignalAsync("INT");
        (await rehearsal.EndAsync()).Exits(ExitCode.Cancelled);

        Assert.DoesNotContain("postgres", second, StringComparison.Ordinal);
        Assert.Equal(["1"], await server.QueryAsync(database.Database, $"{Transfers} WHERE outcome = 'no-transfer' AND payee < 0"));

        string? SecondFolder() => Directory.GetDirectories(_folder[parent], pattern).SingleOrDefault();

        string? SecondScenario() => SecondFolder() is { } folder && File.Exists($"{folder}/scenario.yaml")
            ? File.ReadAllText($"{folder}/scenario.yaml") : null;
    }

    private static IEnumerable<string?> Codes(JsonElement summary) =>
        summary.GetProperty("warnings").EnumerateArray().Select(w => w.GetProperty("code").GetString());

    /// <summary>A port of this test, on which nothing listens.</summary>
    private static Socket Closed()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }
}
