using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Tests.Tables;

public sealed class CsvTests
{
    [Theory]
    [InlineData("=1+1", "'=1+1")]
    [InlineData("+1+1", "'+1+1")]
    [InlineData("-1+1", "'-1+1")]
    [InlineData("@SUM(A1)", "'@SUM(A1)")]
    [InlineData("\t=1", "' =1")]
    [InlineData("\r=1", "' =1")]
    [InlineData("\n=1", "' =1")]
    [InlineData("a\u2028=1", "a =1")]
    [InlineData("a,=1", "\"a,=1\"")]
    [InlineData("-2.50", "-2.50")]
    public void A_text_never_becomes_a_formula_in_a_header_or_a_row(string text, string written) =>
        Assert.Equal($"{written},n\n{written},-2\n", Csv.Text([text, "n"], [[text, -2.0]]));
}
