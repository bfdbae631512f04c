using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Arguments;

public sealed class AgainstOptionsTests
{
    [Theory]
    [InlineData("--against needs --live", "--against", "old")]
    [InlineData("need --against", "--live", "--pairs", "3")]
    [InlineData("from 2 to 1000", "--live", "--against", "old", "--pairs", "1")]
    [InlineData("--compare applies to a single run", "--live", "--against", "old", "--compare")]
    [InlineData("there is no program ./old", "--live", "--against", "./old")]
    [InlineData("`speed` is not a metric", "--live", "--against", "old", "--fail-on", "speed drops 5%")]
    [InlineData("MB is not a unit", "--live", "--against", "old", "--fail-on", "committedTps drops 5MB")]
    public async Task A_comparison_that_cannot_work_is_refused_before_any_run(string expected, params string[] options)
    {
        using var folder = ScenarioFolder.WithSmall();

        CommandOutcome outcome = (await folder.RunAsync(["run", "small.yaml", .. options])).Exits(2);

        Assert.Contains(expected, outcome.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("Pair 1", outcome.Error, StringComparison.Ordinal);
    }
}
