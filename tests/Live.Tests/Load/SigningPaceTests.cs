using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Load;

public sealed class SigningPaceTests
{
    /// <summary>Each signature takes 50 us.</summary>
    private static readonly SigningPace Pace = new(Prepared: 1_000_000, CpuSeconds: 50, Cores: 8);

    [Fact]
    public void A_driver_says_how_many_cores_a_load_needs() =>
        Assert.Contains("takes 25 cores, and its machine has 8", Pace.Shortage(Load(seconds: 60), share: 1), StringComparison.Ordinal);

    [Theory]
    [InlineData(2, 1)]
    [InlineData(60, 0.25)]
    public void A_load_that_is_signed_in_advance_or_shared_with_other_drivers_needs_no_more(int seconds, double share) =>
        Assert.Null(Pace.Shortage(Load(seconds), share));

    private static LoadStage[] Load(int seconds) => [new(Duration.Zero, Duration.FromSeconds(seconds), new Rate(490e3), new Rate(490e3))];
}
