using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;

namespace Aurigraph.Capacity.Tests.Search;

public sealed class KneeIntervalsTests
{
    private static readonly KneeBracket First = new(1_000, 1_010);

    [Fact]
    public void Without_uncertain_costs_the_interval_follows_from_seeds_and_search_precision()
    {
        KneeEstimate knee = KneeIntervals.Of(First, [new(990, 1_009), new(1_005, 1_020)], null);

        Assert.Equal(1_000, knee.Mid);
        Assert.Equal(990 / 1.01, knee.Low, 0);
        Assert.Equal(1_020 * 1.01, knee.High, 0);
        Assert.Equal((990, 1_005), (knee.SeedLow, knee.SeedHigh));
    }

    [Fact]
    public void With_uncertain_costs_the_interval_follows_from_the_draws()
    {
        KneeEstimate knee = KneeIntervals.Of(First, [], Drawn(700, 1_320));

        Assert.Equal(700, knee.Low, 0);
        Assert.Equal(1_320, knee.High, 0);
    }

    [Fact]
    public void The_interval_contains_the_knee_as_stated_even_when_no_draw_does() =>
        Assert.Equal(1_000 / 1.01, KneeIntervals.Of(First, [], Drawn(1_200, 1_220)).Low, 0);

    [Fact]
    public void An_interval_is_never_narrower_than_the_search_precision()
    {
        KneeEstimate knee = KneeIntervals.Of(First, [], Drawn(999, 1_001));

        Assert.Equal(1_000 / 1.01, knee.Low, 0);
        Assert.Equal(1_000 * 1.01, knee.High, 0);
    }

    private static DrawnCapacity Drawn(double low, double high) => new()
    {
        Values = [low, high], Invalid = 0, InvalidExample = "", Misfits = 0, Low = low, Median = (low + high) / 2, High = high,
        Ratios = [1], Binding = [], Inputs = [], IsSettled = true,
    };
}
