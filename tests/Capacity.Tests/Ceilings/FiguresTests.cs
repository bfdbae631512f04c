using Aurigraph.Capacity.Ceilings;

namespace Aurigraph.Capacity.Tests.Ceilings;

public sealed class FiguresTests
{
    [Theory]
    [InlineData(0.1 + 0.2, "0.3")]
    [InlineData(1.2345, "1.23")]
    [InlineData(0.00012345, "0.000123")]
    [InlineData(12, "12")]
    [InlineData(123_456.7, "123457")]
    public void A_number_in_a_formula_has_three_significant_digits_or_is_whole(double value, string text) =>
        Assert.Equal(text, Figures.Number(value));
}
