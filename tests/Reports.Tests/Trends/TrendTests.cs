using Aurigraph.Reports.Model;
using Aurigraph.Reports.Trends;
using Aurigraph.Reports.Writers;
using MathNet.Numerics.Distributions;

namespace Aurigraph.Reports.Tests.Trends;

public sealed class TrendTests
{
    [Fact]
    public void Two_shifts_in_a_noisy_series_are_found_where_they_are()
    {
        Trend trend = Of(Enumerable.Range(0, 45).Select(i => (i is >= 15 and < 25 ? 120.0 : 100) + i % 3));

        Assert.Equal([0, 15, 25], trend.Levels.Select(l => l.First));
    }

    [Fact]
    public void A_low_value_before_a_drop_does_not_move_it() => Assert.Equal(
        [0, 16], Of(Enumerable.Range(0, 25).Select(i => (i < 16 ? 210.0 : 175) + i * 7 % 5)).Levels.Select(l => l.First));

    [Fact]
    public void Noise_alone_seldom_causes_a_warning() => Assert.InRange(Enumerable.Range(1, 200)
        .Count(seed => Of(Normal.Samples(new Random(seed), 100, 10).Take(30), newVersionAt: 20).Changes.Count > 0), 0, 6);

    [Fact]
    public void The_first_result_of_a_slower_version_causes_a_warning() => Assert.Equal(
        "finality.p95 changed at result 4, from 100 ms to 150 ms (+50 %). There, the version changed from 1.0 to 1.1.",
        Assert.Single(Of([100, 101, 99, 150], newVersionAt: 3).Changes));

    [Theory]
    [InlineData(100.0, 100.0, 103.0)]
    [InlineData(90.0, 110.0, 120.0)]
    [InlineData(0.0, 0.0, 0.0)]
    public void A_small_jump_or_one_within_the_noise_is_no_change(params double[] values) =>
        Assert.Empty(Of(values, newVersionAt: 2).Changes);

    [Theory]
    [InlineData(0.0)]
    [InlineData(5.0, 5.0)]
    public void A_flat_series_has_a_chart(params double[] values) =>
        Assert.DoesNotContain("\"NaN", HtmlWriter.Page(TrendReport.Of(Of(values))));

    private static Trend Of(IEnumerable<double> values, int newVersionAt = int.MaxValue) => new("small", "finality.p95",
        [.. values.Select((v, i) => new TrendPoint(i + 1, DateTimeOffset.UnixEpoch, i < newVersionAt ? "1.0" : "1.1", "b", "h", 1, v))],
        Caveats.None);
}
