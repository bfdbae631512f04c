using Aurigraph.Checkers.Linearizability.Histories;

namespace Aurigraph.Checkers.Tests.Linearizability.Histories;

public sealed class HistoryLimitTests
{
    [Theory]
    [InlineData("", "(", 1_000_000, "", "nested more than 100 deep")]
    [InlineData("", "{\"a\" #_", 100_000, "", "nested more than 100 deep")]
    [InlineData("0 :invoke :write [", "1 ", 1_000_000, "]", "more than 1,000,000 values")]
    [InlineData("", "\n", 20_000_001, "", "more than 20,000,000 lines")]
    [InlineData("0 :invoke :cas [", "1 ", 10_000, "]", "1 1...; expected `[EXPECTED NEW]`")]
    [InlineData("0 :ok :write \"", "a", 100_000, "\"", "a...`, but has no operation pending")]
    [InlineData("0 :invoke :", "a", 100_000, " 1", "Other models are")]
    public void Huge_input_gets_a_short_message(string start, string part, int times, string end, string told)
    {
        string message = Assert.Single(HistoryReader.Read(start + string.Concat(Enumerable.Repeat(part, times)) + end).Errors).Message;

        Assert.Contains(told, message, StringComparison.Ordinal);
        Assert.InRange(message.Length, 1, 1_000);
    }
}
