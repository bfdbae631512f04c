using Aurigraph.Capacity.Hardware;

namespace Aurigraph.Capacity.Tests.Planning;

public sealed class KeyTextTests
{
    [Theory]
    [InlineData(1_195_000_000, "1.195G/s")]
    [InlineData(16_100, "16.1K/s")]
    [InlineData(0.1 + 0.2, "0.3/s")]
    [InlineData(0.00001, "0.00001/s")]
    [InlineData(double.PositiveInfinity, "unlimited")]
    public void A_figure_is_written_without_an_exponent_or_a_rounding_error(double rate, string text) =>
        Assert.Equal(text, KeyText.PerSecond(rate));
}
