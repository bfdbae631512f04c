using Aurigraph.Measurement;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Testbed.Builds;
using Aurigraph.Testbed.Speed;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Tests.Speed;

public sealed class MachineSpeedTests
{
    private static readonly SpeedRow[] Rows = [new(0, 1, 9, 0), new(1, 1, 1, 0.2), new(2, 1, 0.4, 0), new(3, 1, 9, 0)];

    [Fact]
    public void Only_the_measured_seconds_count()
    {
        MachineSpeed speed = MachineSpeed.Of(Rows, Duration.FromSeconds(1.5), Duration.FromSeconds(3))!;

        Assert.Equal(0.6, speed.Relative, 1e-9);
        Assert.Equal((0.4, 1, 0.1), (speed.Slowest, speed.Fastest, speed.StolenShare));
    }

    [Fact]
    public void A_window_without_a_sample_has_no_speed() =>
        Assert.Null(MachineSpeed.Of(Rows, Duration.FromSeconds(4), Duration.FromSeconds(5)));

    [Fact]
    public void The_reference_core_has_the_speed_1() =>
        Assert.Equal(SpeedKernel.ReferenceNanoseconds, CostTableFile.Reference.Kernel["verifyEd25519"], 1e-6);

    [Theory]
    [InlineData(2, 600, true)]
    [InlineData(3, 180, true)]
    [InlineData(4, 240, false)]
    public void A_comparison_of_builds_has_three_pairs_and_then_ends_within_five_minutes(int pairs, int seconds, bool goesOn) =>
        Assert.Equal(goesOn, BuildTurns.HasTimeAfter(pairs, TimeSpan.FromSeconds(seconds)));
}
