using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Runs.Tests;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

[Trait("Category", "live")]
public sealed class FailedSyncTests
{
    [RequiresTheory(Need.Strace)]
    [InlineData("data/identity.new", "Cannot sync the file: 'data/identity.new'")]
    [InlineData("data", "Cannot sync the folder: 'data'")]
    [InlineData("", "Cannot sync the folder: '/")] // the parent of the new data folder
    [InlineData("data/log/000000000001.segment", "Cannot sync the file: 'data/log/000000000001.segment'")]
    [InlineData("data/log", "Cannot sync the folder: 'data/log'")]
    [InlineData("data/state", "cannot open the state store")]
    public async Task A_node_does_not_start_if_a_sync_fails(string path, string expected)
    {
        using var folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone);

        await AssertRefusedAsync(folder, path, expected);
    }

    [RequiresTheory(Need.Strace)]
    [InlineData("data/trail")]
    [InlineData("data/log/000000000001.spare")]
    [InlineData("data/state/accounts-1")]
    [InlineData("data/state-leveldb/accounts-1")]
    [InlineData("data/archive/catalog")]
    [InlineData("data/archive/filled/catalog")]
    public async Task A_node_syncs_each_file_that_it_finds_before_it_serves(string path)
    {
        using var folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone);
        DataFolder.Open(LocalMachine.At(folder["data"]), "aurigraph", NodeId.Validator(1), null, TimeProvider.System).Dispose();
        Directory.CreateDirectory(Path.GetDirectoryName(folder[path])!);
        await File.WriteAllTextAsync(folder[path], "copied a moment ago");

        await AssertRefusedAsync(folder, path, $"Cannot sync the file: '{path}'");
    }

    private static async Task AssertRefusedAsync(ScenarioFolder folder, string path, string expected)
    {
        using var node = CommandProcess.StartWithFailingSync(folder.Path, path,
            "node", "--config", "alone.yaml", "--id", "validator-1", "--set", $"live.basePort={FreePorts.Find(LiveSettings.PortsPerNode)}");

        CommandOutcome outcome = (await node.EndAsync()).Exits(ExitCode.Usage);

        Assert.Empty(outcome.Output);
        Assert.Contains(expected, outcome.Error, StringComparison.Ordinal);
        Assert.Matches("Input/output error.* Check the (folder and the )?disk", outcome.Error);
    }
}
