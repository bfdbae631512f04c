using Aurigraph.Calibration.Calibrating;

namespace Aurigraph.Calibration.Tests.Calibrating;

public class ReferenceScheduleTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    [InlineData(9)]
    public void All_networks_end_within_the_budget_if_each_takes_these_seconds_to_start_and_stop(double overhead)
    {
        (_, List<ReferenceNetwork> ran) = RunAll(overhead);

        Assert.Equal(ReferenceNetwork.All.Select(n => n.Name), ran.Select(n => n.Name));
        // Lengths are whole seconds.
        Assert.InRange(ran.Sum(n => n.LoadSeconds + overhead), 0, ReferenceSchedule.BudgetSeconds + 2);
    }

    [Fact]
    public void A_fast_machine_runs_every_network_in_full_and_has_time_to_repeat_one()
    {
        (ReferenceSchedule schedule, List<ReferenceNetwork> ran) = RunAll(overhead: 2);

        Assert.Equal(ReferenceNetwork.All, ran);
        Assert.True(schedule.HasTimeFor(ran[0]));
    }

    [Fact]
    public void A_very_slow_machine_keeps_the_shortest_useful_runs_and_repeats_none()
    {
        (ReferenceSchedule schedule, List<ReferenceNetwork> ran) = RunAll(overhead: 30);

        Assert.All(ran.Skip(1), network => Assert.Equal(ReferenceSchedule.LengthMin, network.Length));
        Assert.False(schedule.HasTimeFor(ran[0]));
    }

    [Fact]
    public void With_more_time_a_slow_machine_runs_every_network_in_full_and_then_repeats_them_in_turn()
    {
        const double Overhead = 10, Budget = 1_500;
        (ReferenceSchedule schedule, List<ReferenceNetwork> ran) = RunAll(Overhead, Budget);

        foreach (ReferenceNetwork network in schedule.Repeats())
        {
            ran.Add(network);
            schedule.Ran(network, TimeSpan.FromSeconds(network.LoadSeconds + Overhead));
        }

        Assert.Equal([.. ReferenceNetwork.All, .. ReferenceNetwork.All], ran.Take(2 * ReferenceNetwork.All.Count));
        Assert.InRange(ran.Sum(n => n.LoadSeconds + Overhead), Budget - 40, Budget);
    }

    [Fact]
    public void Without_more_time_a_fast_machine_ends_early() => Assert.Empty(RunAll(overhead: 2).Schedule.Repeats());

    private static (ReferenceSchedule Schedule, List<ReferenceNetwork> Ran) RunAll(
        double overhead, double budget = ReferenceSchedule.BudgetSeconds)
    {
        var schedule = new ReferenceSchedule(ReferenceNetwork.All, budget);
        List<ReferenceNetwork> ran = [];
        while (ran.Count < ReferenceNetwork.All.Count)
        {
            ran.Add(schedule.Next());
            schedule.Ran(ran[^1], TimeSpan.FromSeconds(ran[^1].LoadSeconds + overhead));
        }
        return (schedule, ran);
    }
}
