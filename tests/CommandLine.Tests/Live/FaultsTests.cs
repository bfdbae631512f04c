using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Live runs in which processes freeze, paths are cut and disks fail.</summary>
[Trait("Category", "live")]
public sealed class FaultsTests
{
    [Requires(Need.Signals)]
    public async Task A_paused_leader_is_replaced_and_follows_when_it_wakes_up()
    {
        JsonElement summary = await RunAsync("{ at: 1500ms, pause: leader, for: 3s }");
        Assert.True(Elections(summary) > 0, "nobody replaced the leader");
        Assert.Equal(0, Restarts(summary));
    }

    [Requires(Need.Signals)]
    public async Task A_paused_node_can_be_killed_and_runs_when_it_starts_again()
    {
        JsonElement summary = await RunAsync(
            "{ at: 1500ms, pause: validator-1, for: 5s }", "{ at: 2s, crash: validator-1, restartAfter: 500ms }");
        Assert.Equal(1, Restarts(summary));
    }

    [Theory]
    [InlineData("{ at: 1500ms, isolate: leader, for: 3s }")]
    [InlineData("{ at: 1500ms, partition: [ [ leader ], [ rest ] ], for: 3s }")]
    [InlineData("{ at: 1500ms, isolate: leader, direction: outbound, for: 3s }")]
    public async Task A_leader_that_is_cut_off_is_replaced_and_follows_after_the_cut(string cut) =>
        Assert.True(Elections(await RunAsync([cut], "--in-process")) > 0, "nobody replaced the leader");

    [Fact]
    public async Task The_nodes_of_a_region_that_is_cut_off_still_reach_each_other()
    {
        string east = LiveScenario.Text.Replace("role: validator,", "role: validator, region: east,", StringComparison.Ordinal)
            .Replace("role: business,", "role: business, region: east,", StringComparison.Ordinal)
            .Replace("electionTimeout: 800ms", "electionTimeout: 1500ms", StringComparison.Ordinal);
        (JsonElement summary, _) = await RunWithLogAsync(["{ at: 1500ms, isolate: east, for: 5s }"], ["--in-process"], east);
        Assert.Equal(0, Elections(summary));
    }

    [Fact]
    public async Task Slow_links_and_reset_connections_lose_nothing()
    {
        JsonElement summary = await RunAsync(
            [
                "{ at: 1500ms, link: { from: business-1, to: validator-1 }, latency: 300ms, for: 2s }",
                "{ at: 1500ms, link: { from: validator-1, to: validator-2 }, loss: 0.1, bandwidth: 1Mbps, for: 2s }",
                "{ from: 1500ms, every: 500ms, reset: { from: validator-1, to: validator-3 } }",
            ],
            "--in-process");
        Assert.InRange(summary.GetProperty("finality").GetProperty("p99").GetDouble(), 0, 60_000);
    }

    [Fact]
    public async Task Followers_are_chosen_when_their_faults_fire()
    {
        (JsonElement summary, string log) = await RunWithLogAsync(
            [
                "{ at: 1500ms, link: { from: leader, to: follower }, latency: 20ms, for: 500ms }",
                "{ at: 1500ms, reset: { from: follower, to: follower } }",
                "{ at: 2500ms, crash: follower, restartAfter: 500ms }",
            ],
            ["--in-process"]);
        Assert.Equal(1, Restarts(summary));
        Assert.Matches(@"link leader (validator-\d) to follower (?!\1)validator-\d degraded", log);
        Assert.Matches(@"between follower (validator-\d) and follower (?!\1)validator-\d reset", log);
        Assert.Matches(@"follower validator-\d crashed", log);
    }

    [Fact]
    public async Task Leadership_is_handed_over_to_the_validator_that_a_fault_names()
    {
        JsonElement summary = await RunAsync(
            ["{ at: 1500ms, transfer: validator-1 }", "{ at: 2500ms, transfer: validator-2 }"], "--in-process");
        Assert.True(Elections(summary) > 0, "leadership never changed");
    }

    [Fact]
    public async Task A_node_stops_on_a_full_disk_and_starts_again_when_there_is_room()
    {
        JsonElement summary = await RunAsync("{ at: 1500ms, diskError: leader, for: 3s }");
        Assert.Equal(1, Restarts(summary));
        Assert.True(summary.GetProperty("health").GetProperty("startupMs").GetDouble() > 0, "the startup time was not measured");
    }

    [Fact]
    public async Task A_node_whose_log_was_damaged_stays_down_and_the_others_go_on()
    {
        JsonElement summary = await RunAsync("{ at: 2s, crash: validator-2, restartAfter: 500ms, disk: damaged }");
        Assert.Equal(0, Restarts(summary));
        Assert.Contains("A fault damaged the log of validator-2. The node noticed that and stayed down", Warnings(summary),
            StringComparison.Ordinal);
        Assert.Equal(["validator-2"], summary.GetProperty("nodes").EnumerateArray()
            .Where(n => !n.GetProperty("up").GetBoolean()).Select(n => n.GetProperty("id").GetString()));
    }

    [Fact]
    public async Task A_crash_loop_with_torn_writes_loses_nothing()
    {
        JsonElement summary = await RunAsync("{ at: 1500ms, crash: validator-2, restartAfter: 1s, crashes: 2, disk: torn }");
        Assert.Equal(2, Restarts(summary));
    }

    [Fact]
    public async Task An_observer_with_an_empty_disk_applies_the_log_again_without_a_violation() =>
        Assert.Equal(1, Restarts(await RunAsync("{ at: 2s, crash: slim-1, restartAfter: 500ms, disk: wiped }")));

    [Fact]
    public async Task A_fault_on_a_node_that_is_down_is_reported_as_without_effect()
    {
        JsonElement summary = await RunAsync(
            ["{ at: 1500ms, crash: validator-2, restartAfter: 3s }", "{ at: 2s, isolate: validator-2, for: 500ms }"], "--in-process");
        Assert.Contains("A fault has no effect, because its target is down: validator-2 cut off", Warnings(summary),
            StringComparison.Ordinal);
    }

    private static Task<JsonElement> RunAsync(params string[] faults) => RunAsync(faults, []);

    private static async Task<JsonElement> RunAsync(string[] faults, params string[] options) =>
        (await RunWithLogAsync(faults, options)).Summary;

    /// <summary>Runs a small cluster with faults, and checks that nothing was lost and all running nodes agree.</summary>
    private static async Task<(JsonElement Summary, string Log)> RunWithLogAsync(
        string[] faults, string[] options, string scenario = LiveScenario.Text)
    {
        using var folder = ScenarioFolder.With("live.yaml",
            scenario.Replace("duration: 4s", "duration: 7s", StringComparison.Ordinal)
                + $"\nfaults:\n{string.Join('\n', faults.Select(f => $"  - {f}"))}\n");
        (await folder.RunAsProcessAsync(["run", "live.yaml", "--live", "--log", "events.log", .. options])).Exits(0);
        string log = await File.ReadAllTextAsync(folder["events.log"]);
        Assert.Contains("FAULT begins: ", log, StringComparison.Ordinal);
        JsonElement summary = LiveScenario.Summary(folder);
        LiveScenario.AllIsThere(summary);
        LiveScenario.AllAgree(summary);
        return (summary, log);
    }

    private static int Restarts(JsonElement summary) => summary.GetProperty("health").GetProperty("restarts").GetInt32();

    private static int Elections(JsonElement summary) => summary.GetProperty("consensus").GetProperty("elections").GetInt32();

    private static string Warnings(JsonElement summary) =>
        string.Join('\n', summary.GetProperty("warnings").EnumerateArray().Select(w => w.GetProperty("text").GetString()));
}
