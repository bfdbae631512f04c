using Aurigraph.Calibration.Fitting;
using Aurigraph.Calibration.Fitting.Solvers;

namespace Aurigraph.Calibration.Tests.Fitting.Solvers;

public class NonNegativeFitTests
{
    private static readonly NormalPrior[] Both = [new(CostKey.HashConstant, 1, 100), new(CostKey.HashPerByte, 1, 100)];

    [Fact]
    public void Exact_measurements_give_the_costs_and_no_residual()
    {
        FitResult fit = NonNegativeFit.Solve(Both, [Seen(1, 0, 3), Seen(1, 2, 17), Seen(5, 1, 22)]);
        Assert.Equal([3, 7], fit.Costs.Select(c => Math.Round(c.Value, 3)));
        Assert.All(fit.Residuals, r => Assert.Equal(0, r, 0.001));
        Assert.All(fit.Costs, c => Assert.Empty(c.MixedWith));
    }

    [Theory]
    [InlineData(0, 9)]
    [InlineData(0.5, 8.75)]
    public void A_cost_stops_at_its_least_value_and_the_others_are_fitted_again(double least, double other)
    {
        FitResult fit = NonNegativeFit.Solve([Both[0], Both[1] with { Least = least }], [Seen(1, 0, 10), Seen(1, 1, 8)]);
        Assert.Equal([other, least], fit.Costs.Select(c => Math.Round(c.Value, 3)));
    }

    [Fact]
    public void Costs_that_always_occur_together_are_named_and_their_sum_is_right()
    {
        FitResult fit = NonNegativeFit.Solve(Both, [Seen(1, 1, 10), Seen(3, 3, 30)]);
        Assert.Equal(10, fit.Costs.Sum(c => c.Value), 0.001);
        Assert.Equal([Both[1].Cost], fit.Costs[0].MixedWith);
        Assert.True(fit.Costs[0].HalfWidth > fit.Costs[0].Value);
    }

    [Fact]
    public void Measurements_that_disagree_widen_the_interval()
    {
        double calm = NonNegativeFit.Solve([Both[0]], [Seen(1, 0, 10), Seen(1, 0, 10)]).Costs[0].HalfWidth;
        Assert.True(NonNegativeFit.Solve([Both[0]], [Seen(1, 0, 8), Seen(1, 0, 12)]).Costs[0].HalfWidth > 10 * calm);
    }

    [Fact]
    public void The_known_part_of_a_measurement_is_not_put_down_to_a_cost() =>
        Assert.Equal(3, NonNegativeFit.Solve([Both[0]], [Seen(2, 0, 10) with { Known = 4 }]).Costs[0].Value, 0.001);

    [Fact]
    public void An_error_of_zero_is_refused() =>
        Assert.Throws<ArgumentException>(() => NonNegativeFit.Solve(Both, [Seen(1, 1, 1) with { Error = 0 }]));

    private static Observation Seen(double a, double b, double sum) =>
        new("run", new CostCounts([(Both[0].Cost, a), (Both[1].Cost, b)]), sum, 0.01);
}
