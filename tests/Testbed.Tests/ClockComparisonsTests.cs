using Aurigraph.Testbed.Hosts;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Tests;

public sealed class ClockComparisonsTests
{
    private const long Ms = 1_000_000;

    [Theory]
    [InlineData(4_000, 0, 0.1, 0.1, 20)]
    [InlineData(-86_400_000, 200, 5, 5, 60)]
    [InlineData(7, -50, 9, 1, 60)] // The two ways differ, which no round trip shows.
    [InlineData(7, 30, 40, 40, 7_200)]
    public void Every_time_is_converted_within_the_bound(double offsetMs, double ppm, double thereMs, double backMs, int seconds)
    {
        long Host(long run) => run + (long)(offsetMs * Ms) + (long)((run - Start) * ppm / 1e6);

        HostClock clock = Compared(Host, thereMs, backMs, seconds).Fit();

        Assert.InRange(clock.Bound.Milliseconds, (thereMs + backMs) / 2, ((thereMs + backMs) / 2) + 0.5);
        Assert.Equal(ppm, clock.Drift * 1e6, tolerance: 5);
        foreach (long run in (long[])[Start, Start + (seconds * 500L * Ms), Start + (seconds * 1_000L * Ms)])
        {
            Assert.InRange(Math.Abs(clock.ToRun(new VirtualTime(Host(run))).Nanoseconds - run), 0, clock.Bound.Nanoseconds);
            Assert.InRange(clock.ToRun(clock.ToHost(new VirtualTime(run))).Nanoseconds - run, -2, 2);
        }
    }

    [Fact]
    public void A_clock_that_jumps_widens_the_bound()
    {
        const long Jump = 40 * Ms;
        long Host(long run) => run + (run > Start + (10_000 * Ms) ? Jump : 0);

        HostClock clock = Compared(Host, 0.1, 0.1, 20).Fit();

        Assert.InRange(clock.Bound.Nanoseconds, Jump / 3, Jump);
    }

    [Fact]
    public void Slow_trips_do_not_widen_the_bound_while_there_are_fast_ones_at_both_ends()
    {
        var comparisons = new ClockComparisons();
        for (long second = 0; second < 30; second++)
        {
            long asked = Start + (second * 1_000 * Ms), trip = (second is < 2 or > 27 ? 2 : 100) * Ms;
            comparisons.Add(new VirtualTime(asked), new VirtualTime(asked + Ms), new VirtualTime(asked + trip));
        }

        Assert.InRange(comparisons.Fit().Bound.Milliseconds, 1, 1.5);
    }

    private static long Start => 100_000_000 * Ms;

    /// <summary>Ten trips a second. Most are held up on one way, as on a busy machine.</summary>
    private static ClockComparisons Compared(Func<long, long> host, double thereMs, double backMs, int seconds)
    {
        var comparisons = new ClockComparisons();
        for (long trip = 0; trip < seconds * 10L; trip++)
        {
            long asked = Start + (trip * 100 * Ms);
            long read = asked + (long)(thereMs * Ms) + (trip % 3 == 1 ? trip % 7 * Ms : 0);
            long answered = read + (long)(backMs * Ms) + (trip % 3 == 2 ? trip % 11 * Ms : trip % 5 * 10_000);
            comparisons.Add(new VirtualTime(asked), new VirtualTime(host(read)), new VirtualTime(answered));
        }
        return comparisons;
    }
}
