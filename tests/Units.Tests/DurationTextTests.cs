namespace Aurigraph.Units.Tests;

public sealed class DurationTextTests
{
    [Theory]
    [InlineData(40_000_000, "40ms", "40 ms", "40MS", " 40ms ", "+40ms", "4e1ms", "4E-2s", ".04s", "40.ms", "40 milli seconds")]
    [InlineData(1_500, "1.5us", "1.5\u00b5s", "1.5\u03bcs", "1.5 usec", "1500ns", "1us500ns")]
    [InlineData(5_400_000_000_000, "90m", "90min", "90 Minutes", "1.5h", "1.5 hours", "1h30m", "1h 30min", "5400sec")]
    [InlineData(1_209_600_000_000_000, "2w", "14d", "14days", "1 week 7 days", "13d24h")]
    public void All_spellings_of_a_duration_mean_the_same(long nanoseconds, params string[] spellings) =>
        Assert.All(spellings, text => Assert.Equal(nanoseconds, DurationText.Nanoseconds(text)));

    [Theory]
    [InlineData("")]
    [InlineData("+")]
    [InlineData("40")]
    [InlineData("ms")]
    [InlineData("5M")]
    [InlineData("5MB")]
    [InlineData("1h30")]
    [InlineData("-5s")]
    [InlineData("1h-5m")]
    [InlineData("1ms..2ms")]
    [InlineData("1.2.3s")]
    [InlineData("1,5s")]
    [InlineData("1 000s")]
    [InlineData("1es")]
    [InlineData("NaNh")]
    [InlineData("1e-40s")]
    public void Other_text_is_not_a_duration(string text) => Assert.Null(DurationText.Nanoseconds(text));

    [Fact]
    public void Fractions_of_a_nanosecond_are_exact() => Assert.Equal(0.125m, DurationText.Nanoseconds("0.000125us"));

    [Theory]
    [InlineData("1e400d")]
    [InlineData("99999999999999999999999999w")]
    [InlineData("10000w10000w")]
    public void A_duration_that_is_too_long_reads_as_beyond_every_range(string text) =>
        Assert.True(DurationText.Nanoseconds(text) > long.MaxValue);
}
