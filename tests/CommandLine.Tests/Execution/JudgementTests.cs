using Aurigraph.CommandLine.Execution;
using Aurigraph.Measurement;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Execution;

public class JudgementTests
{
    private static readonly ThresholdOutcome Failed = new("finality.p95 < 1ms", 5, false, false);
    private static readonly ThresholdOutcome Undecided = new("electionsPerHour < 1", 0, false, true);

    [Fact]
    public void A_complete_run_without_failed_thresholds_exits_0() => Assert.Equal(0, Judgement.Of(SmallRun.Run.Result));

    [Fact]
    public void A_run_that_loses_history_exits_3() =>
        Assert.Equal(3, Judgement.Of(SmallRun.Run.Result with { LostHistory = new LostHistory(90, 11, 100, ReachedReserve: true) }));

    [Fact]
    public void A_failed_or_undecided_threshold_exits_3()
    {
        Assert.Equal(3, Judgement.Of(SmallRun.Run.Result with { Thresholds = [Failed] }));
        Assert.Equal(3, Judgement.Of(SmallRun.Run.Result with { Thresholds = [Undecided] }));
    }

    [Fact]
    public void An_undecided_history_of_client_operations_exits_3_unless_the_scenario_accepts_it()
    {
        Assert.Equal(3, Judgement.Of(SmallRun.Run.Result with { Operations = Undecided(fails: true) }));
        Assert.Equal(0, Judgement.Of(SmallRun.Run.Result with { Operations = Undecided(fails: false) }));

        static OperationFigures Undecided(bool fails) => new()
        {
            Model = "register",
            Clients = 1,
            Invoked = 0,
            Completed = 0,
            Failed = 0,
            Unknown = 0,
            ReadsByLeaders = 0,
            ReadsByFollowers = 0,
            Verdict = "undecided",
            FailsRun = fails,
            History = "",
        };
    }

    [Fact]
    public void A_partial_run_exits_130_whatever_its_thresholds_say() =>
        Assert.Equal(130, Judgement.Of(SmallRun.Run.Result with { Partial = true, Thresholds = [Failed] }));

    [Fact]
    public void A_safety_violation_exits_4_whatever_else_failed() =>
        Assert.Equal(4,
            Judgement.Of(
                SmallRun.Run.Result with { Safety = new SafetyFigures(["a"], ["broken"]), Partial = true, Thresholds = [Failed] }));
}
