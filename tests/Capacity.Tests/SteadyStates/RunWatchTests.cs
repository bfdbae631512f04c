using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Tests.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.SteadyStates;

/// <summary>A run with a warm-up of 1 s and a window of 4 s, under 1,000 transactions a second.</summary>
public sealed class RunWatchTests
{
    private static readonly ExperimentDefinition Experiment = SampleRun.Network(200, "consensus.electionTimeout={ min: 200ms, max: 400ms }");

    [Theory]
    [InlineData(1_000)]
    [InlineData(900)]
    [InlineData(300)]
    public void A_steady_throughput_is_measured_after_a_quarter_of_the_window(double tps) =>
        Assert.Equal(2, End(EarlyEnd.Measured, seconds => tps * seconds));

    [Fact]
    public void A_throughput_that_keeps_falling_is_watched_to_the_end_of_the_window_and_not_drained() =>
        Assert.Equal(5, End(EarlyEnd.Measured, seconds => (1_000 * seconds) - (80 * seconds * seconds)));

    [Fact]
    public void A_network_has_recovered_when_it_has_worked_for_twice_the_longest_election_timeout() =>
        Assert.Equal(3.3, End(EarlyEnd.Recovered, seconds => 1_000 * (seconds is > 2 and <= 2.5 ? 2 : seconds), faultAt: 2));

    [Fact]
    public void A_network_that_stands_still_has_not_recovered() =>
        Assert.Null(End(EarlyEnd.Recovered, seconds => 1_000 * Math.Min(2, seconds), faultAt: 2));

    private static double? End(EarlyEnd end, Func<double, double> final, double faultAt = -1)
    {
        Func<RunProgress, bool> mayEnd = RunWatch.For(end, Experiment)!;
        return Enumerable.Range(1, 50).Select(slice => (double?)slice / 10).FirstOrDefault(seconds =>
            mayEnd(new RunProgress(VirtualTime.Zero + Duration.FromSeconds(seconds!.Value))
            {
                Submitted = (long)Math.Round(1_000 * seconds.Value),
                Final = (long)Math.Round(final(seconds.Value)),
                Faults = new FaultSpan[seconds == faultAt ? 1 : 0],
            }));
    }
}
