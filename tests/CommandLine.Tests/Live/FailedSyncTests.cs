using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Runs.Tests;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.CommandLine.Tests.Live;

[Trait("Category", "live")]
public sealed class FailedSyncTests
{
    [RequiresTheory(Need.Strace)]
    [InlineData("data/identity.new", "Cannot sync the file: 'data/identity.new'")]
    [InlineData("data", "Cannot sync the folder: 'data'")]
    [InlineData("data/log/000000000001.segment", "Cannot sync the file: 'data/log/000000000001.segment'")]
    [InlineData("data/log", "Cannot sync the folder: 'data/log'")]
    [InlineData("data/state", "cannot open the state store")]
    public async Task A_node_does_not_start_if_a_sync_fails(string path, string expected)
    {
        using var folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone);
        using var node = CommandProcess.StartWithFailingSync(folder.Path, path,
            "node", "--config", "alone.yaml", "--id", "validator-1", "--set", $"live.basePort={FreePorts.Find(LiveSettings.PortsPerNode)}");

        CommandOutcome outcome = (await node.EndAsync()).Exits(ExitCode.Usage);

        Assert.Empty(outcome.Output);
        Assert.Contains(expected, outcome.Error, StringComparison.Ordinal);
        Assert.Matches("Input/output error.* Check the (folder and the )?disk", outcome.Error);
    }
}
