using System.CommandLine;
using Aurigraph.CommandLine.Arguments;

namespace Aurigraph.CommandLine.Tests.Arguments;

public sealed class ValidatorGuardTests
{
    [Theory]
    [InlineData("--count many")]
    [InlineData("--count")]
    [InlineData("--count 1 --count 2")]
    public void A_value_that_a_validator_cannot_read_is_a_usage_error(string line) =>
        Assert.Contains(Parse(line).Errors, e => e.Message.Contains("--count", StringComparison.Ordinal));

    [Fact]
    public void A_defect_in_a_validator_is_not_blamed_on_the_user() => Assert.Throws<InvalidOperationException>(() => Parse("--count 0"));

    private static ParseResult Parse(string line)
    {
        var count = new Option<int>("--count");
        var command = new Command("test") { count };
        command.Validators.Add(result => _ = Enumerable.Range(0, result.GetValue(count)).Max());
        ValidatorGuard.Apply(command);
        return command.Parse(line);
    }
}
