using Aurigraph.Calibration.Scaling;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;

namespace Aurigraph.Calibration.Tests.Scaling;

public sealed class SlowdownRuleTests
{
    [Theory]
    [InlineData(1, 0.5, 0, 1)]
    [InlineData(1, 4.1, 0, 6)]
    [InlineData(10, 0.25, 0, 4)]
    [InlineData(10, 0.75, 0.25, 12)]
    [InlineData(10, 0.75, 0.7, 12)]
    public void The_factor_is_the_smallest_that_leaves_room_for_peaks(double seenAt, double share, double idle, double expected) =>
        Assert.Equal(expected, SlowdownRule.For(seenAt, share, idle));

    [Theory]
    [InlineData("[]", 1)]
    [InlineData("[{ at: 100ms, crash: validator-1 }]", 1)]
    [InlineData("[{ at: 100ms, crash: validator-1, restartAfter: 100ms }]", 8)]
    public void A_restart_gets_real_time_before_the_drain_is_over(string faults, double expected) => Assert.Equal(
        expected, SlowdownRule.ForRestarts(ScenarioReader.ReadText(ScenarioFolder.Small, "a.yaml", [$"faults={faults}"]).Experiment!));

    [Theory]
    [InlineData("[{ at: 100ms, crash: validator-1 }]", 20)]
    [InlineData("[{ at: 100ms, crash: validator-1, restartAfter: 100ms }]", 28)]
    public void A_restart_during_the_load_gets_spare_cores(string faults, double expected)
    {
        double budget = SlowdownRule.BudgetOf(ScenarioReader.ReadText(ScenarioFolder.Small, "a.yaml", [$"faults={faults}"]).Experiment!);
        Assert.Equal(expected, SlowdownRule.For(slowdown: 20, share: 0.69, idleShare: 0, budget));
    }
}
