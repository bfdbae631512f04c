using Aurigraph.Capacity.Accuracy;
using Aurigraph.Units;
using MathNet.Numerics.Distributions;

namespace Aurigraph.Capacity.Tests.Accuracy;

public sealed class ErrorFactorsTests
{
    [Theory]
    [InlineData(3)]
    [InlineData(6)]
    [InlineData(24)]
    public void The_interval_holds_nine_of_ten_further_designs_however_few_rows_it_has(int rows)
    {
        const int Trials = 2_000;
        var generator = new SeededGenerator(1);
        double Ratio() => Math.Exp(Normal.InvCDF(0.1, 0.2, generator.NextPositiveDouble()));

        int inside = Enumerable.Range(0, Trials)
            .Count(_ => ErrorFactors.Of(Enumerable.Range(0, rows).Select(_ => Ratio()))!.Holds(Ratio()));

        Assert.InRange((double)inside / Trials, 0.88, 0.92);
    }

    [Fact]
    public void Two_rows_give_no_interval() => Assert.Null(ErrorFactors.Of([0.9, 1.1]));

    [Fact]
    public void Projections_that_are_too_low_give_an_interval_above_them() =>
        Assert.InRange(new MetricError(LedgerMetric.P50, [-0.5, -0.51, -0.49]).Factors!.Low, 1.8, 2);

    [Fact]
    public void A_row_is_left_out_of_the_interval_that_judges_it()
    {
        var error = new MetricError(LedgerMetric.Cpu, [0.01, -0.01, 0.02, 1]);

        Assert.Equal(4, error.Within(error)!.Inside);
        Assert.Equal(3, error.LeavingOneOut()!.Inside);
    }

    [Fact]
    public void A_row_without_a_projection_counts_as_an_error_and_is_outside_the_interval()
    {
        var error = new MetricError(LedgerMetric.P95, [0.01, -0.01, 0.02, -1]);

        Assert.Equal(-1, error.Worst);
        Assert.Equal(3, error.Within(error)!.Inside);
    }

    [Fact]
    public void Draws_have_the_percentiles_of_the_interval()
    {
        double[] drawn = [.. Enumerable.Range(0, 1_000).Select(new ErrorFactors(0.6, 1.2).OfDraw)];

        Assert.Equal(0.6, Quantile.Of(drawn, 0.05), 0.01);
        Assert.Equal(1.2, Quantile.Of(drawn, 0.95), 0.01);
    }

    [Fact]
    public void Independent_uncertainties_add_in_squares_of_their_logarithms()
    {
        (double low, double high) = new ErrorFactors(Math.Exp(-0.4), Math.Exp(0.4)).Widen(100 * Math.Exp(-0.3), 100, 100 * Math.Exp(0.3));

        Assert.Equal(100 * Math.Exp(-0.5), low, 1e-9);
        Assert.Equal(100 * Math.Exp(0.5), high, 1e-9);
    }

    [Fact]
    public void An_interval_that_begins_at_nothing_still_does() => Assert.Equal(0, new ErrorFactors(0.8, 1.2).Widen(0, 100, 120).Low);

    [Fact]
    public void Only_figures_beyond_twice_the_range_are_far_outside()
    {
        var range = new ValidatedRange(new DesignSize(2, 50, 1), new DesignSize(12, 20_000, 500));

        Assert.Null(range.Outside(new DesignSize(24, 40_000, 1_000)));
        Assert.Null(range.Outside(new DesignSize(65, 1_000, 10), scaleModelNodes: 65));
        Assert.StartsWith("66 nodes", range.Outside(new DesignSize(66, 1_000, 10), scaleModelNodes: 65), StringComparison.Ordinal);
        Assert.StartsWith("50K TPS", range.Outside(new DesignSize(65, 50_000, 10), scaleModelNodes: 65), StringComparison.Ordinal);
        Assert.Equal("51 nodes (validated: 2 nodes to 12 nodes), 10 TPS (validated: 50 TPS to 20K TPS), "
            + "1,001 per batch (validated: 1 per batch to 500 per batch)",
            range.Outside(new DesignSize(51, 10, 1_001)));
    }

    [Fact]
    public void The_bias_of_single_requests_does_not_widen_the_interval_of_batches()
    {
        double[] errors = [.. Enumerable.Range(0, 14).Select(row => (row < 7 ? 1 : 0) + (0.01 * row))];
        var error = new MetricError(LedgerMetric.Throughput, errors) { Singles = [.. errors.Select(e => e >= 1)] };

        Assert.InRange(error.For(singles: true).Factors!.High, 0.45, 0.55);
        Assert.InRange(error.For(singles: false).Factors!.Low, 0.85, 0.95);
    }

    [Fact]
    public void Queues_near_a_limit_widen_only_the_intervals_of_designs_near_a_limit()
    {
        FinalityWork calm = new(1, IsNearLimit: false), near = new(1, IsNearLimit: true);
        var error = new MetricError(LedgerMetric.P95, [0, 0.25, -0.2, 0, 0, 0, -0.9, 4, 0, 0, 0, 0],
            [.. Enumerable.Repeat(calm, 6), .. Enumerable.Repeat(near, 6)]);

        Assert.InRange(error.FactorsAt(calm)!.Span, 1.25 / 0.8, 2);
        Assert.Equal(50, error.FactorsAt(near)!.Span, 1e-9);
    }

    [Fact]
    public void The_interval_of_a_long_finality_scales_only_its_work_and_stays_above_its_distance()
    {
        var work = FinalityWork.Of(costShare: 0.07, milliseconds: 1_000, utilisation: 0.2);

        Assert.Equal(1.1 / 0.95, work.Apply(new ErrorFactors(0.5, 2)).Span, 1e-9);
        Assert.Equal(0.98, (work with { Distance = 0.98 }).Apply(new ErrorFactors(0.5, 2)).Low);
    }
}
