using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Storage.Tests.Crashes;

public sealed class RepeatedWriteTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: repeated
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        workload: { stages: [ { rate: 10/s, for: rest } ] }
        """;

    [Fact]
    public void Settings_whose_name_a_failed_write_has_left_pending_are_durable_after_the_next_write()
    {
        ExperimentDefinition experiment = ScenarioReader.ReadText(Scenario, "repeated.yaml").Experiment!;
        var settings = new NodeStorageSettings { Cluster = "net", Node = NodeId.Validator(1), Ledger = LedgerSetup.FolderOf(experiment) };
        var disk = new MemoryDisk();
        var process = new CopyProcess(disk, new SeededGenerator(1), DateTimeOffset.UnixEpoch);
        var files = (ProcessFiles)process.Files;
        StorePath folder = process.At("/");
        files.BeforeCall = (call, _) => FailIf(call == FileCall.Sync && folder.Child("settings").IsFile);
        Assert.Throws<IOException>(() => StoredSettings.Write(folder, settings));
        files.BeforeCall = null;

        StoredSettings.Write(folder, settings);

        Assert.Equal(0, disk.Root.PendingChanges);
    }

    private static void FailIf(bool fails)
    {
        if (fails)
            throw new IOException("Input/output error");
    }
}
