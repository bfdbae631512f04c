using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live.Clusters;

/// <summary>Three workers and a coordinator, 5 ms from each other, with TLS and with clocks that differ by seconds.</summary>
[Trait("Category", "live")]
[Collection(Lane)]
public sealed class ThreeHostsTests(ITestOutputHelper output) : IDisposable
{
    /// <summary>These tests wait most of their time, so they have a lane of their own.</summary>
    public const string Lane = "clusters";

    private static readonly int[] Hosts = [1, 2, 3];
    private static readonly int[] SecondsAhead = [0, -3, 4, 11];
    private static readonly string Address = $"{DelayedHosts.AddressOf(DelayedHosts.Coordinator)}:7500";

    private readonly DelayedHosts _hosts = new(TimeSpan.FromMilliseconds(5));
    private readonly Dictionary<int, CommandProcess> _workers = [];
    private ClusterFolder _folder = new();

    public void Dispose()
    {
        _folder.Dispose();
        _hosts.Dispose();
    }

    [Requires(typeof(DelayedHosts))]
    public async Task A_crashed_host_and_a_host_that_is_cut_off_for_a_while_lose_nothing()
    {
        _folder.Dispose();
        _folder = new ClusterFolder("faults: [ { at: 1s, crash: h3, restartAfter: 1s } ]");
        CommandProcess run = Run("--set", "duration=12s");
        HashSet<string> lives = [];
        await ClusterFolder.UntilAsync(() => NodeProcesses(3).Any(lives.Add) && lives.Count == 2, "the node of h3 is started again");

        _hosts.Cut(2);
        await ClusterFolder.UntilAsync(() => run.HasSaid("Host h2 does not answer"), "the run misses h2");
        _hosts.Heal(2);
        CommandOutcome outcome = await run.EndAsync();

        Assert.True(outcome.ExitCode == 0, outcome.Error);
        LiveScenario.AllIsThere(_folder.Summary);
        LiveScenario.AllAgree(_folder.Summary);
        Assert.Contains("Host h2 did not answer", string.Concat(_folder.Warnings("live.host-silent")), StringComparison.Ordinal);
        Assert.Equal(1, _folder.Summary.GetProperty("health").GetProperty("restarts").GetInt32());
        Assert.Single(_folder.Warnings("live.network-differs"));
        Assert.All(_folder.Summary.GetProperty("cluster").EnumerateArray().Zip(SecondsAhead[1..]), host =>
        {
            double bound = host.First.GetProperty("clockBoundMs").GetDouble();
            Assert.InRange(bound, 5, 500);
            Assert.InRange(host.First.GetProperty("latencyMs").GetDouble(), 4.9, 500);
            Assert.Equal(host.Second * 1_000, host.First.GetProperty("clockOffsetMs").GetDouble(), tolerance: bound);
            Assert.Equal(0, host.First.GetProperty("timeOfDayOffsetMs").GetDouble(), tolerance: 500);
        });
        string secret = (await File.ReadAllTextAsync(_folder.Files["secret"])).Trim();
        string report = await File.ReadAllTextAsync(_folder.Files["results/live/report.html"]);
        Assert.DoesNotContain(secret, report + outcome.Error + outcome.Output, StringComparison.Ordinal);
        Assert.Contains("A time between two hosts is off by at most", report, StringComparison.Ordinal);
        Assert.All(Hosts, host => Assert.Empty(Directory.GetFileSystemEntries(_folder.Files[$"h{host}"])));
    }

    [Requires(typeof(DelayedHosts))]
    public async Task A_killed_host_and_a_cut_end_a_long_run_early_with_what_it_has()
    {
        CommandProcess run = Run("--set", "duration=9m");
        await run.UnderWayAsync();

        TwoHosts.Run(["kill", "-KILL", .. _hosts.ProcessesOn(2).Where(p => !CommandOf(p).Contains("janitor", StringComparison.Ordinal))]);
        await ClusterFolder.UntilAsync(() => run.HasSaid("Host h2 is lost"), "the run misses h2");
        _hosts.Cut(3);
        await ClusterFolder.UntilAsync(() => run.HasSaid("Host h3 does not answer"), "the run misses h3");
        _hosts.Heal(3);
        await ClusterFolder.UntilAsync(() => Hosts.Sum(NodesOn) == 0, "no node is left");
        CommandOutcome outcome = await run.EndAsync();

        Assert.True(outcome.ExitCode == 3, outcome.Error);
        Assert.StartsWith("Host h2 was lost after", outcome.Output, StringComparison.Ordinal);
        Assert.True(_folder.Summary.GetProperty("partial").GetBoolean());
        LiveScenario.AllIsThere(_folder.Summary);
        Assert.EndsWith("The others hold every acknowledged transaction that the run knows of.",
            Assert.Single(_folder.Warnings("live.audit-incomplete")), StringComparison.Ordinal);
    }

    [Requires(typeof(DelayedHosts))]
    public async Task Workers_end_their_nodes_when_the_coordinator_is_killed_and_nodes_end_with_their_worker()
    {
        CommandProcess run = Run("--set", "duration=9m");
        await run.UnderWayAsync();

        await _workers[1].SignalAsync("KILL");
        await ClusterFolder.UntilAsync(() => NodesOn(1) == 0, "the nodes of the killed worker have ended");
        await run.SignalAsync("KILL");

        await ClusterFolder.UntilAsync(() => _workers[2].HasSaid("was lost") && _workers[3].HasSaid("was lost"), "the workers notice it");
        Assert.Equal(0, Hosts.Sum(NodesOn));
        Assert.True(_workers[2].HasSaid("were acknowledged"));
        await ClusterFolder.UntilAsync(
            () => Hosts.All(host => Directory.GetFileSystemEntries(_folder.Files[$"h{host}"]).Length == 0), "their files are deleted");
        await ClusterFolder.UntilAsync(
            () => Directory.GetDirectories(_folder.Files["results"], ".live-*").Length == 0, "the files of the coordinator are deleted");
    }

    /// <summary>With AURIGRAPH_COSTS, the path of this machine's cost table, it runs long enough to show the projection's error.</summary>
    [Requires(typeof(DelayedHosts))]
    public async Task A_projection_has_the_measured_network_and_not_the_stated_one()
    {
        string? costs = Environment.GetEnvironmentVariable("AURIGRAPH_COSTS");
        await File.WriteAllTextAsync(_folder.Files["costs.yaml"], "base: reference");
        string[] longer = costs is null ? [] : ["--set", "warmup=15s", "--set", "duration=30s"];

        CommandOutcome outcome = await Run(["--compare", "--no-pilot", "--costs", costs ?? "costs.yaml", .. longer]).EndAsync();

        output.WriteLine(outcome.Output);
        Assert.True(outcome.ExitCode == 0, outcome.Error);
        JsonElement median = _folder.Summary.GetProperty("projection").EnumerateArray()
            .Single(f => f.GetProperty("metric").GetString() == "finality.p50");
        // Half the delay of a batch, and the two ways between the leader and a follower.
        Assert.True(median.GetProperty("projected").GetDouble() > 10 + 10, $"{median}");
        CommandOutcome again = await CommandProcess.RunAsync(_folder.Files.Path, "run", "results/live/projected.yaml", "--json");
        Assert.Contains(_folder.Summary.GetProperty("projectionBasis").GetProperty("traceHash").GetString()!, again.Output,
            StringComparison.Ordinal);
    }

    [Requires(typeof(DelayedHosts))]
    public async Task A_calibration_prints_keys_that_a_scenario_can_use()
    {
        CommandOutcome outcome = await Coordinate("calibrate", "--quick", "--hosts", "h1,h2,h3").EndAsync();

        Assert.True(outcome.ExitCode == 0, outcome.Error);
        await File.WriteAllTextAsync(_folder.Files["measured.yaml"], """
            schema: aurigraph.sim/1
            name: measured
            duration: 1s
            workload: { stages: [ { rate: 10/s, for: rest } ] }

            """ + outcome.Output.Replace("deployment:\n", """
            deployment:
              containers:
                - { role: validator, host: h1, region: at-h1, cores: 1, memory: 1GB }
                - { role: business, host: h2, region: at-h2, cores: 1, memory: 1GB }

            """, StringComparison.Ordinal));
        Scenarios.ScenarioReading reading = Scenarios.ScenarioReader.Read(_folder.Files["measured.yaml"]);
        Assert.Empty(reading.Errors);
        Units.Duration latency = reading.Experiment!.Network.Between("validator-1", "at-h1", "business-1", "at-h2").Latency.Mean;
        Assert.InRange(latency.Milliseconds, 4.9, 500);
        Assert.All(reading.Experiment.Deployment.Hosts, host => Assert.False(host.Nic!.Value.IsUnlimited));
    }

    private static string CommandOf(string process)
    {
        try
        {
            return File.ReadAllText($"/proc/{process}/cmdline");
        }
        catch (IOException)
        {
            return ""; // It has ended.
        }
    }

    private IEnumerable<string> NodeProcesses(int host) =>
        _hosts.ProcessesOn(host).Where(p => CommandOf(p).Contains("--run-folder", StringComparison.Ordinal));

    private int NodesOn(int host) => NodeProcesses(host).Count();

    private CommandProcess Run(params string[] more) => Coordinate(["run", "live.yaml", "--live", .. more]);

    private CommandProcess Coordinate(params string[] command)
    {
        foreach (int host in Hosts)
        {
            _workers[host] = _folder.Start(_hosts.Launcher(host, SecondsAhead[host]),
                "worker", "--join", Address, "--as-host", $"h{host}", "--dir", $"h{host}", "--secret", "secret");
        }
        return _folder.Start(_hosts.Launcher(DelayedHosts.Coordinator),
            [.. command, "--cluster", "--listen", Address, "--secret", "secret"]);
    }
}
