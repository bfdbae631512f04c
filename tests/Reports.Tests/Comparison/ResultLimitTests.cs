using Aurigraph.Reports.Comparison;

namespace Aurigraph.Reports.Tests.Comparison;

public sealed class ResultLimitTests
{
    [Theory]
    [InlineData("", "[", 100_000, "", "nested more than 64 deep")]
    [InlineData("[", "0,", 20_000_001, "0]", "more than 20000000 values")]
    [InlineData("{\"schema\":\"", "x", 1_000_000, "\"}", "its schema is xxx")]
    [InlineData("{\"schema\":\"", "\\ud800", 1, "\"}", "half of a character")]
    [InlineData("{\"", "\\ud800", 1, "\":1}", "half of a character")]
    public void A_result_beyond_a_limit_is_refused_in_a_short_message(string start, string piece, int times, string end, string cause)
    {
        string text = start + string.Concat(Enumerable.Repeat(piece, times)) + end;

        string message = Assert.Throws<ResultFileException>(() => ResultFile.Of("a.json", "a", text)).Message;

        Assert.Contains(cause, message, StringComparison.Ordinal);
        Assert.InRange(message.Length, 0, 400);
    }
}
