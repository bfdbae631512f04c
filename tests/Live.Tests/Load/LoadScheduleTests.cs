using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Live.Tests.Load;

public class LoadScheduleTests
{
    private static readonly VirtualTime Start = VirtualTime.Zero + Duration.FromSeconds(100);

    [Theory]
    [InlineData(1e3)]
    [InlineData(1e12)]
    public void A_driver_that_cannot_keep_up_is_never_later_than_the_limit_and_counts_what_it_left_out(double rate)
    {
        LoadSchedule schedule = TenSecondsOf(rate);
        long sent = 0;
        VirtualTime now = Start;
        for (; schedule.NextAt != VirtualTime.Never; now += Duration.FromMilliseconds(100))
        {
            long[] due = schedule.Take(now, most: 10);
            Assert.All(due, at => Assert.InRange((now - new VirtualTime(at)).Seconds, 0, 2.001));
            sent += due.Length;
        }

        Assert.InRange((now - Start).Seconds, 10, 12.3);
        Assert.Equal(10 * rate, sent + schedule.Unsent, 1.0);
    }

    [Fact]
    public void A_driver_that_is_late_within_the_limit_leaves_nothing_out()
    {
        LoadSchedule schedule = TenSecondsOf(1_000);

        Assert.Equal(1_900, schedule.Take(Start + Duration.FromSeconds(1.9), most: 5_000).Length);
        Assert.Equal(0, schedule.Unsent);
    }

    /// <summary>The stages go on after the end, as they do for a driver that is told to stop earlier.</summary>
    private static LoadSchedule TenSecondsOf(double rate)
    {
        LoadStage[] stages = [new(Duration.Zero, Duration.FromSeconds(30), new Rate(rate), new Rate(rate))];
        var clock = new ArrivalClock(stages, 1, ArrivalProcess.Constant, 0.5, new SeededGenerator(1));
        return new LoadSchedule(clock, Start, Start + Duration.FromSeconds(10), latenessMax: Duration.FromSeconds(2));
    }
}
