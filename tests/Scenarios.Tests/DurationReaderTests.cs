using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests;

public sealed class DurationReaderTests
{
    [Theory]
    [InlineData("1.6ms", 1_600_000)]
    [InlineData("0ms", 0)]
    [InlineData("2h", 7_200_000_000_000)]
    [InlineData("1y", 31_536_000_000_000_000)]
    [InlineData("2 years", 63_072_000_000_000_000)]
    public void Durations_have_the_format_of_scenarios(string text, long nanoseconds)
    {
        Assert.Null(DurationReader.Read(text, out Duration duration));
        Assert.Equal(nanoseconds, duration.Nanoseconds);
    }

    [Theory]
    [InlineData("5", "`5` has no unit; a duration such as `40ms` was expected (units: `ns`, `us`, `ms`, `s`, `m`, `h`, `d`, `w`, `y`)")]
    [InlineData("", "`` is not a duration; a duration such as `40ms` was expected")]
    [InlineData("0.1ns", "`0.1ns` is finer than a nanosecond")]
    public void An_invalid_duration_is_reported_and_reads_as_zero(string text, string error)
    {
        Assert.Equal(error, DurationReader.Read(text, out Duration duration));
        Assert.Equal(Duration.Zero, duration);
    }
}
