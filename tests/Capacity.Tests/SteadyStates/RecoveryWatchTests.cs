using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Tests.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.SteadyStates;

/// <summary>A run with a warm-up of 1 s and a window of 4 s, under 1,000 transactions a second.</summary>
public sealed class RecoveryWatchTests
{
    private static readonly ExperimentDefinition Experiment = SampleRun.Network(200, "consensus.electionTimeout={ min: 200ms, max: 400ms }");

    [Fact]
    public void A_network_has_recovered_when_it_has_worked_for_twice_the_longest_election_timeout() =>
        Assert.Equal(3.3, End(seconds => 1_000 * (seconds is > 2 and <= 2.5 ? 2 : seconds), faultAt: 2));

    [Fact]
    public void A_network_that_stands_still_has_not_recovered() =>
        Assert.Null(End(seconds => 1_000 * Math.Min(2, seconds), faultAt: 2));

    private static double? End(Func<double, double> final, double faultAt = -1)
    {
        Func<RunProgress, bool> mayEnd = new RecoveryWatch(Experiment).HasRecoveredAt;
        return Enumerable.Range(1, 50).Select(slice => (double?)slice / 10).FirstOrDefault(seconds =>
            mayEnd(new RunProgress(VirtualTime.Zero + Duration.FromSeconds(seconds!.Value))
            {
                Submitted = (long)Math.Round(1_000 * seconds.Value),
                Final = (long)Math.Round(final(seconds.Value)),
                Faults = new FaultSpan[seconds == faultAt ? 1 : 0],
            }));
    }
}
