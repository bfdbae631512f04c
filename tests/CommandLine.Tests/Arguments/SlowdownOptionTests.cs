using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Arguments;

public sealed class SlowdownOptionTests
{
    [Theory]
    [InlineData("run small.yaml --slowdown 0.5", "--slowdown 0.5: the factor must be at least 1")]
    [InlineData("run small.yaml --slowdown NaN", "--slowdown NaN: a number of at least 1 or `auto` was expected")]
    [InlineData("run small.yaml --live --slowdown 100000", "more than a day; use at most 39272")]
    [InlineData("run small.yaml --slowdown auto", "--slowdown auto needs --live")]
    [InlineData("run small.yaml --live --slowdown auto --set duration=20h --set workload.stages[0].rate=900M/s", "more than a day")]
    [InlineData("run small.yaml --emulate-network", "--emulate-network needs --live")]
    [InlineData("run small.yaml --emulate-hardware", "--emulate-hardware needs --live")]
    [InlineData("run small.yaml --live --emulate-hardware --in-process", "remove --in-process")]
    [InlineData("run small.yaml --live --emulate-hardware --slowdown 2000", "more than 1000 times")]
    [InlineData("run small.yaml --live --no-pilot", "--no-pilot needs --compare")]
    [InlineData("node --config small.yaml --id validator-1 --slowdown auto", "a number of at least 1 was expected")]
    [InlineData("capacity small.yaml --set live.slowdown=2", "takes no scale model")]
    [InlineData("rollout small.yaml --set live.slowdown=2", "takes no scale model")]
    public async Task A_slowdown_that_cannot_work_is_refused_before_anything_starts(string command, string expected)
    {
        using var folder = ScenarioFolder.WithSmall();

        CommandOutcome outcome = (await folder.RunAsync(command.Split(' '))).Exits(2);

        Assert.Contains(expected, outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["small.yaml"], folder.Entries);
    }
}
