using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>Runs commands in a process that may use only 170 MB.</summary>
public sealed class MemoryLimitTests : IDisposable
{
    private const string Head = "schema: aurigraph.sim/sweep/1\nname: sizes\nscenario: small.yaml\n";

    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("capacity small.yaml --set duration=24h")]
    [InlineData("sweep sweep.yaml")]
    public async Task A_study_whose_largest_run_may_not_fit_is_refused_with_the_estimate(string line)
    {
        await File.WriteAllTextAsync(_folder["sweep.yaml"], Head + "vary: { duration: [24h, 1s] }");

        Assert.Matches(@"about [\d.,]+ [MG]B of memory, and this machine allows 170 MB.*--force", (await RunAsync(line)).Exits(2).Error);
        Assert.Equal(["small.yaml", "sweep.yaml"], _folder.Entries);
    }

    [Theory]
    [InlineData("sweep sweep.yaml --jobs 256", true)]
    [InlineData("sweep sweep.yaml --jobs 256 --force", false)]
    public async Task Memory_limits_the_parallel_runs_unless_they_are_forced(string line, bool isLimited)
    {
        await File.WriteAllTextAsync(_folder["sweep.yaml"], Head + "seeds: 1..2");

        Assert.Equal(isLimited, (await RunAsync(line)).Exits(0).Error.Contains("at a time, not 256", StringComparison.Ordinal));
    }

    private async Task<CommandOutcome> RunAsync(string line)
    {
        using var process = CommandProcess.Start(_folder.Path, line.Split(' '), ("DOTNET_GCHeapHardLimit", $"{170_000_000:x}"));
        return await process.EndAsync();
    }
}
