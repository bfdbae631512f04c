using Aurigraph.Benchmarks.Crashes.Power;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A few rounds of the study <c>power</c> in tests/Benchmarks.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class PowerCutTests
{
    /// <summary>In the third round, a validator is killed before it syncs its log. It restarts, and then loses power.</summary>
    [Requires(typeof(PowerStudy))]
    public void Nodes_start_by_themselves_with_every_acknowledged_transfer_after_kills_and_power_cuts()
    {
        using var folder = new ScenarioFolder();
        using var output = new StringWriter();
        string program = Path.Combine(AppContext.BaseDirectory, "aurigraph-sim");

        int exitCode = PowerStudy.Run([program, folder.Path, "--rounds", "3", "--seed", "1"], output);

        Assert.True(exitCode == 0, output.ToString());
    }
}
