using Aurigraph.Capacity.Ceilings;

namespace Aurigraph.Capacity.Tests.Ceilings;

public sealed class SaturationRateTests
{
    private const double Precision = 1e-6;

    private static readonly (double Low, double High) Range = (1e-3, 1e12);

    [Theory]
    [InlineData(1)]
    [InlineData(7_000)]
    [InlineData(1e9)]
    public void A_fixed_and_a_proportional_cost_take_few_steps_from_any_start(double start)
    {
        int steps = 0;
        double UseAt(double tps)
        {
            steps++;
            return 0.2 + (tps / 10_000);
        }

        Assert.Equal(8_000, Saturation.Rate(UseAt, start, Range, Precision), 0.01);
        Assert.InRange(steps, 1, 16);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(1e9)]
    public void A_use_that_jumps_is_full_at_the_jump(double start) =>
        Assert.InRange(Saturation.Rate(tps => tps < 500 ? 0.5 : 3, start, Range, Precision), 500 * (1 - Precision), 500);

    [Theory]
    [InlineData(0, double.PositiveInfinity)]
    [InlineData(0.99, double.PositiveInfinity)]
    [InlineData(1.01, 0)]
    public void A_constant_use_fits_at_all_rates_or_at_none(double use, double expected) =>
        Assert.Equal(expected, Saturation.Rate(_ => use, 1_000, Range, Precision));
}
