using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Writers;
using Aurigraph.Scenarios;

namespace Aurigraph.Runs.Tests;

/// <summary>The first screen of simulated runs that go wrong in a known way.</summary>
public sealed class RunVerdictTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: small
        warmup: 500ms
        duration: 2s
        drain: 500ms
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
            - { role: slim, cores: 2, memory: 1GB }
        workload: { accounts: { count: 1K }, stages: [ { rate: 2K/s, for: rest } ] }
        thresholds: [ lost == 0 ]
        """;

    private const string Overload = "deployment.containers[1].cores=0.1";
    private const string SlowSlimNode = "deployment.containers[2]={ role: slim, nodes: 2, cores: 0.01, memory: 1GB }";

    [Fact]
    public void A_healthy_run_has_no_shortfall_no_warning_about_it_and_no_next_command()
    {
        (RunResult result, IReadOnlyList<string> lines) = Run();

        Assert.Null(Shortfall.Of(result));
        Assert.DoesNotContain(result.Warnings, w => w.Code.StartsWith("run.", StringComparison.Ordinal));
        Assert.StartsWith("  report", lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void Nodes_that_fall_behind_are_in_the_first_sentence_and_the_advised_threshold_fails_the_run()
    {
        (RunResult result, IReadOnlyList<string> lines) = Run(SlowSlimNode);

        Assert.Contains("but slim nodes do not keep up", lines[0], StringComparison.Ordinal);
        Assert.DoesNotContain("sustained", lines[0], StringComparison.Ordinal);
        Assert.Equal(("run.nodes-behind", Shortfall.NodesLag), (result.Warnings[0].Code, Shortfall.Of(result)!.Word));
        Assert.Equal(result.Warnings, ResultCompletion.Complete(result, Read(SlowSlimNode).Experiment).Warnings);
        Assert.False(Run(SlowSlimNode, Advised(lines)).Result.Thresholds[0].Passed);
    }

    [Fact]
    public void A_node_that_catches_up_after_a_pause_keeps_up() =>
        Assert.Null(Shortfall.Of(Run("faults=[{ at: 600ms, pause: slim-1, for: 1500ms }]").Result));

    [Fact]
    public void An_overloaded_ramp_names_the_plan_a_threshold_that_fails_it_and_the_next_command()
    {
        const string Ramp = "workload.stages=[{ rate: 1K/s, for: 1s }, { rate: 5K/s, for: rest }]";
        (RunResult result, IReadOnlyList<string> lines) = Run(Overload, Ramp);

        Assert.Matches(@"^small did not sustain its load\..* on average \(the target is 5.0K TPS\)", lines[0]);
        Assert.Equal("  next        aurigraph-sim plan small.yaml --target \"5K/s, finality.p95 < 200ms\"", lines[^1]);
        Assert.Equal(Shortfall.Overloaded, Shortfall.Of(result)!.Word);
        Assert.False(Run(Overload, Ramp, Advised(lines)).Result.Thresholds[0].Passed);
    }

    [Theory]
    [InlineData("1s")]
    [InlineData("5s")]
    public void A_warm_up_that_ends_before_the_first_election_is_blamed_and_not_the_plan(string timeout)
    {
        (RunResult result, IReadOnlyList<string> lines) = Run($"consensus.electionTimeout={timeout}");

        Assert.Contains("The warm-up is too short for the first election", lines[0], StringComparison.Ordinal);
        Assert.DoesNotContain("did not sustain", lines[0], StringComparison.Ordinal);
        Assert.Contains("`warmup`", Assert.Single(result.Warnings, w => w.Code == "run.short-warmup").Text, StringComparison.Ordinal);
        Assert.Equal(Shortfall.WarmupTooShort, Shortfall.Of(result)!.Word);
    }

    [Fact]
    public void A_short_warm_up_does_not_excuse_an_overload() => Assert.StartsWith("small did not sustain its load.",
        Run(Overload, "warmup=0s", "workload.stages[0].rate=10K/s").Lines[0], StringComparison.Ordinal);

    [Fact]
    public void The_written_summary_of_a_lost_quorum_gives_the_cause_of_the_report()
    {
        (RunResult result, IReadOnlyList<string> lines) =
            Run("faults=[{ at: 1s, crash: validator-1 }, { at: 1500ms, crash: validator-2 }]");

        Shortfall shortfall = Shortfall.Of(JsonNode.Parse(SummaryDocument.Text(result))!.AsObject())!;

        Assert.Equal("no quorum", shortfall.Word);
        Assert.Contains(shortfall.Cause, lines[0], StringComparison.Ordinal);
        Assert.DoesNotContain(lines, l => l.StartsWith("  next", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("kill", false)]
    [InlineData("reject", true)]
    public void A_restart_has_an_effect_after_a_fault_that_gets_its_container_killed(string onLimit, bool isWarned) =>
        Assert.Equal(isWarned, Read($"deployment.onMemoryLimit={onLimit}",
            "faults=[{ at: 1s, memory: validator-1, take: 990MB, for: 100ms }, { at: 2s, restart: validator-container-1 }]")
            .Reading.Warnings.Any(w => w.Code == "faults.restart-of-running"));

    [Fact]
    public void A_restart_has_an_effect_after_the_load_got_its_container_killed()
    {
        const string Restart = "faults=[{ at: 2s, restart: slim-container-1 }]";
        RunResult result = Run(Restart).Result;
        RunResult killed = result with { Containers = [.. result.Containers.Select(c => c with { MemoryKills = 1 })] };

        Assert.Contains(result.Warnings, w => w.Code == "faults.restart-of-running");
        Assert.DoesNotContain(ResultCompletion.Complete(killed, Read(Restart).Experiment).Warnings, w => w.Code == "faults.restart-of-running");
    }

    [Theory]
    [InlineData("1ms")]
    [InlineData("300ms")]
    [InlineData("2s")]
    [InlineData("4s")]
    [InlineData("13s")]
    [InlineData("30s")]
    public void A_light_load_is_carried_without_an_outage_however_slow_its_batches_are(string delay)
    {
        RunResult result = Run(Blocks(delay)).Result;

        Assert.True(RunJudgement.Holds(result));
        Assert.Null(Shortfall.Of(result));
        Assert.Equal(0, result.Consensus.StandstillMs);
    }

    [Theory]
    [InlineData("1ms", 7_900)]
    [InlineData("2s", 5_900)]
    [InlineData("30s", 2_900)]
    public void An_outage_counts_from_when_a_batch_waits_for_it(string delay, double leastMs)
    {
        const string Outage =
            "faults=[{ at: 25s, crash: validator-1, restartAfter: 8s }, { at: 25s, crash: validator-2, restartAfter: 8s }]";

        RunResult result = Run([.. Blocks(delay), Outage]).Result;

        Assert.InRange(result.Consensus.LongestStandstillMs, leastMs, 11_000);
    }

    [Fact]
    public void Slow_batches_do_not_hide_an_overload() =>
        Assert.False(RunJudgement.IsCarried(Run("batching.maxDelay=500ms", "drain=10s", Overload).Result));

    private static string[] Blocks(string delay) =>
        [$"batching.maxDelay={delay}", "warmup=5s", "duration=30s", "drain=10s", "workload.stages=[{ rate: 40/s, for: rest }]"];

    private static string Advised(IReadOnlyList<string> lines) =>
        $"thresholds=[{lines.Single(l => l.StartsWith("  thresholds", StringComparison.Ordinal)).Split('`')[1]}]";

    private static LoadedScenario Read(params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Scenario, "small.yaml", overrides);
        Assert.Empty(reading.Errors);
        return new LoadedScenario("small.yaml", overrides, reading.Experiment!, reading);
    }

    private static (RunResult Result, IReadOnlyList<string> Lines) Run(params string[] overrides)
    {
        LoadedScenario scenario = Read(overrides);
        RunResult result = Simulator.Run(scenario, null, null, CancellationToken.None).Result;
        return (result,
            TerminalWriter.Lines(RunReport.Of(result, scenario.Experiment, "", new RunReportOptions { Arguments = "small.yaml" })));
    }
}
