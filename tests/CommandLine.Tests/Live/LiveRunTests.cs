using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Live runs with real sockets, stores and kills. The tests check what must hold on a machine of any load: no acknowledged
/// transaction is lost or duplicated, and all nodes agree.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class LiveRunTests
{
    [Fact]
    public async Task Nodes_on_real_sockets_and_stores_agree_and_lose_nothing()
    {
        using var folder = ScenarioFolder.With("live.yaml", LiveScenario.Text);
        CommandOutcome outcome = (await folder.RunAsProcessAsync("run", "live.yaml", "--live", "--in-process")).Exits(0);
        Assert.Matches("(?m)^progress task=live percent=[0-9]+ seconds=[0-9.]+ of=5", outcome.Error);
        Assert.Contains("<code>aurigraph-sim run live.yaml --seed 42 --live --in-process</code>",
            await File.ReadAllTextAsync(folder["results/live/report.html"]), StringComparison.Ordinal);
        JsonElement summary = LiveScenario.Summary(folder);
        Assert.Equal("live", summary.GetProperty("mode").GetString());
        LiveScenario.AllIsThere(summary);
        // Each transaction looks up at most two accounts on disk.
        JsonElement storage = summary.GetProperty("storage");
        Assert.InRange(storage.GetProperty("cacheHitRatio").GetDouble(), 0.5, 1);
        Assert.InRange(storage.GetProperty("readsPerTransaction").GetDouble(), 0, 2);
        // A slim node archives the stream without executing it and computes the same hash chain.
        LiveScenario.AllAgree(summary);
    }

    [Fact]
    public async Task The_scenario_of_a_closed_rollout_runs_on_this_machine()
    {
        using var folder = ScenarioFolder.With("live.yaml", LiveScenario.Text);
        (await folder.RunAsync("rollout", "live.yaml", "--set", "live.access=closed")).Exits(0);

        (await CommandProcess.RunAsync(folder["results/live-rollout"], "run", "scenario.yaml", "--live", "--out", folder["results"]))
            .Exits(0);

        LiveScenario.AllIsThere(LiveScenario.Summary(folder));
    }

    [Fact]
    public async Task A_node_process_tells_the_blocks_of_accounts_from_those_of_indexes_and_filters()
    {
        using var folder = ScenarioFolder.With("live.yaml", LiveScenario.Text);

        // This cache cannot even hold the indexes.
        (await folder.RunAsProcessAsync("run", "live.yaml", "--live", "--set", "storage.cache=1MB", "--set", "workload.accounts.count=2M",
            "--set", "deployment.containers=[{role: validator, cores: 2, memory: 1GB}]", "--set", "workload.submitTo=validator")).Exits(0);

        JsonElement storage = LiveScenario.Summary(folder).GetProperty("storage");
        Assert.InRange(storage.GetProperty("readsPerTransaction").GetDouble(), 3, 10);
        Assert.InRange(storage.GetProperty("cacheHitRatio").GetDouble(), -0.2, 0.5);
    }

    [Fact]
    public async Task Transactions_in_flight_at_the_end_of_a_run_do_not_count_as_lost()
    {
        using var folder = ScenarioFolder.With("live.yaml", LiveScenario.Text);
        // Batches close 1.5, 3, 4.5 and 6 s after the first transaction, and the load ends after 5 s.
        (await folder.RunAsProcessAsync("run", "live.yaml", "--live", "--in-process", "--set", "drain=0ms", "--set",
            "batching.maxDelay=1500ms", "--set", "workload.stages=[{rate: 2K/s, for: rest}]")).Exits(0);
        JsonElement summary = LiveScenario.Summary(folder);
        Assert.Contains("run.not-drained", summary.GetProperty("warnings").EnumerateArray().Select(w => w.GetProperty("code").GetString()));
        Assert.Equal(0, summary.GetProperty("throughput").GetProperty("lost").GetInt64());
        Assert.Empty(summary.GetProperty("safety").GetProperty("violations").EnumerateArray());
    }

    [Requires(Need.Signals)]
    public async Task A_run_interrupted_during_its_warm_up_exits_130_with_one_sentence_and_leaves_no_files()
    {
        using var folder = ScenarioFolder.With("live.yaml", LiveScenario.Text);
        using var process = CommandProcess.Start(folder.Path, ["run", "live.yaml", "--live", "--in-process", "--set", "warmup=20s"]);
        await process.UnderWayAsync();
        await process.SignalAsync("INT");
        CommandOutcome outcome = (await process.EndAsync()).Exits(130);

        Assert.Empty(outcome.Output);
        Assert.Equal("aurigraph-sim: interrupted before anything could be measured; nothing was written.", outcome.ErrorLines[^1]);
        Assert.Equal(["live.yaml", "results"], folder.Entries);
    }

    [Requires(Need.Signals)]
    public async Task Nodes_leave_Ctrl_C_to_their_run_so_that_it_measures_no_outage()
    {
        using var folder = ScenarioFolder.With("live.yaml", LiveScenario.Text);
        using var process = CommandProcess.Start(folder.Path, ["run", "live.yaml", "--live", "--set", "duration=11s"]);
        await process.UnderWayAsync();
        await process.SignalChildrenAsync("INT");
        (await process.EndAsync()).Exits(0);

        LiveScenario.AllIsThere(LiveScenario.Summary(folder));
    }

    [Fact]
    public async Task Settings_that_live_runs_do_not_support_are_rejected_before_anything_starts()
    {
        using var folder = ScenarioFolder.With("live.yaml",
            LiveScenario.Text + "\nfaults: [ { at: 2s, slow: leader, cpu: 0.5, for: 1s } ]\n");
        CommandOutcome outcome = await folder.RunAsync("run", "live.yaml", "--live");
        outcome.Exits(2);
        Assert.Contains("slow at 2s: the cores of this machine cannot be slowed down for one node; remove `cpu`",
            outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["live.yaml"], folder.Entries);
    }

    [Fact]
    public async Task A_protocol_that_loses_acknowledged_transactions_with_one_disk_is_rejected()
    {
        using var folder = ScenarioFolder.With("live.yaml", LiveScenario.Text);
        CommandOutcome outcome = await folder.RunAsync("run", "live.yaml", "--live", "--set", "consensus={ protocol: sequencer }");
        outcome.Exits(2);
        Assert.Contains("consensus.protocol: `sequencer` loses acknowledged transactions", outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["live.yaml"], folder.Entries);
    }

    [Fact]
    public async Task Core_shares_are_rejected_where_control_groups_are_unavailable()
    {
        using var folder = ScenarioFolder.With("live.yaml", LiveScenario.Text);
        CommandOutcome outcome = await folder.RunAsync("run", "live.yaml", "--live", "--in-process", "--set", "live.coreShare=0.5");
        outcome.Exits(2);
        Assert.Equal(
            "live.yaml: live.coreShare: containers cannot be limited when all nodes run in one process; remove --in-process, or use 1",
            outcome.Error.Trim());
        Assert.Equal(["live.yaml"], folder.Entries);
    }

    [Fact]
    public async Task Memory_is_the_bottleneck_when_transactions_are_rejected_for_lack_of_it()
    {
        using var folder = ScenarioFolder.With("live.yaml",
            LiveScenario.Text.Replace("{ role: business, cores: 2, memory: 1GB }",
                "{ role: business, cores: 2, memory: 200MB, runtime: { base: 166464KB } }", // Nothing is left for the load.
                StringComparison.Ordinal));
        await folder.RunAsProcessAsync("run", "live.yaml", "--live", "--in-process");
        JsonElement summary = LiveScenario.Summary(folder);
        Assert.True(summary.GetProperty("throughput").GetProperty("rejections").GetProperty("memory").GetInt64() > 0);
        Assert.Equal(("memory", "business-container-1"), (summary.GetProperty("bottleneck").GetProperty("resource").GetString(),
            summary.GetProperty("bottleneck").GetProperty("where").GetString()));
    }
}
