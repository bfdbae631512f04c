using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Execution;

public class InterruptTests
{
    [Requires(Need.Signals)]
    public Task Ctrl_C_exits_130_and_writes_a_partial_result() => IsCancelledBy("INT");

    [Requires(Need.Signals)]
    public Task A_termination_signal_exits_130_and_writes_a_partial_result() => IsCancelledBy("TERM");

    [Requires(Need.Signals)]
    public async Task A_cancelled_recording_leaves_no_golden_file()
    {
        using ScenarioFolder folder = Long();
        using var process = CommandProcess.Start(folder.Path, ["record", "small.yaml"]);
        await process.UnderWayAsync();
        await process.SignalAsync("TERM");
        CommandOutcome outcome = (await process.EndAsync()).Exits(130);

        Assert.Contains("cancelled; nothing was recorded.", outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["small.yaml"], folder.Entries);
    }

    private static async Task IsCancelledBy(string signal)
    {
        using ScenarioFolder folder = Long();
        using var process = CommandProcess.Start(folder.Path, ["run", "small.yaml", "--json"]);
        await process.UnderWayAsync();
        await process.SignalAsync(signal);
        CommandOutcome outcome = (await process.EndAsync()).Exits(130);

        // A process terminated by the signal has the same exit code, but no summary.
        JsonElement summary = JsonDocument.Parse(outcome.Output).RootElement;
        Assert.True(summary.GetProperty("partial").GetBoolean());
        Assert.True(summary.GetProperty("throughput").GetProperty("final").GetInt64() > 0);
        Assert.InRange(summary.GetProperty("wall").GetProperty("virtualSeconds").GetDouble(), 1, (2 * 3_600) + 1);
        Assert.Equal(File.ReadAllText(folder["results/small/summary.json"]), outcome.Output);
        Assert.True(File.Exists(folder["results/small/report.html"]));
    }

    /// <summary>Long enough to outlast the ten seconds between two lines of progress, on a fast machine too.</summary>
    private static ScenarioFolder Long() =>
        ScenarioFolder.With("small.yaml", ScenarioFolder.Small.Replace("duration: 1s", "duration: 2h", StringComparison.Ordinal));
}
