using Aurigraph.Measurement;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Runs.Tests;

public class ReplayCommandTests
{
    [Fact]
    public void The_replay_command_has_file_seed_and_overrides() =>
        Assert.Equal("aurigraph-sim run a/b.yaml --seed 7 --set batching.maxDelay=5ms",
            ReplayCommand.For("a/b.yaml", 7, ["batching.maxDelay=5ms", "seed=9"]));

    [Fact]
    public void The_replay_command_names_the_slowdown_that_applied() =>
        Assert.Equal("aurigraph-sim run a.yaml --seed 7 --set duration=5s --live --slowdown 12",
            ReplayCommand.For("a.yaml", 7, ["live.slowdown=3", "duration=5s", "live.slowdown=12"], new LiveArguments(false, null, null).Words()));

    [Fact]
    public void Arguments_are_quoted_for_the_shell() =>
        Assert.Equal(
            @"aurigraph-sim run 'my file.yaml' --seed 1 --set 'workload.stages[0].rate=1/s' --set 'description=it'\''s $HOME'",
            ReplayCommand.For("my file.yaml", 1, ["workload.stages[0].rate=1/s", "description=it's $HOME"]));

    [Fact]
    public void A_projection_without_a_pilot_is_repeated_without_one() => Assert.EndsWith(" --live --compare --no-pilot",
        ReplayCommand.For("a.yaml", 7, [], new LiveArguments(false, null, "") { Pilot = false }.Words()), StringComparison.Ordinal);

    [Theory]
    [InlineData("--live", false, null)]
    [InlineData("--live --in-process", true, null)]
    [InlineData("--live --compare", false, "")]
    [InlineData("--live --in-process --compare --costs 'my costs.yaml'", true, "my costs.yaml")]
    public void The_command_of_a_live_run_has_its_mode_but_not_the_kept_folder(string expected, bool inProcess, string? costs) =>
        Assert.Equal($"aurigraph-sim run a.yaml --seed 7 --set duration=5s {expected}",
            ReplayCommand.For("a.yaml", 7, ["duration=5s"], new LiveArguments(inProcess, "kept", costs).Words()));

    [Fact]
    public void A_violation_is_reported_with_its_seed_and_replay_command()
    {
        RunResult violated = SmallRun.Run.Result with { Safety = new SafetyFigures(["electionSafety"], ["two leaders\nin term 3"]) };

        Assert.Equal(
            ["SAFETY VIOLATION: two leaders in term 3", "Seed 42; see what happened: aurigraph-sim replay small.yaml --seed 42"],
            ReplayCommand.AfterViolation(violated, SmallRun.Scenario));
        Assert.Equal("Seed 42; repeat the same load: aurigraph-sim run small.yaml --seed 42 --live --in-process",
            ReplayCommand.AfterViolation(violated, SmallRun.Scenario, new LiveArguments(true, null, null).Words())[1]);
        Assert.Empty(ReplayCommand.AfterViolation(SmallRun.Run.Result, SmallRun.Scenario));
    }
}
