using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Storage.Tests.Audits;

/// <summary>A simulation in full detail writes the same files as a live node, except for the state's database.</summary>
public sealed class SimulatedFolderTests : IDisposable
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: copied
        warmup: 500ms
        duration: 2s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB, region: hall }
            - { role: business, cores: 2, memory: 1GB, region: hall }
            - { role: slim, cores: 2, memory: 1GB, region: hall }
        network: { default: { latency: 250us } }
        batching: { maxDelay: 20ms }
        simulation: { detail: full, segmentSize: 20KB }
        workload: { accounts: { count: 200 }, stages: [ { rate: 300/s, for: rest } ] }
        faults: [ { at: 1200ms, crash: hall, disk: unsynced, restartAfter: 50ms } ]
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("validator-1", "log")]
    [InlineData("slim-1", "archive")]
    public void A_copy_on_a_real_disk_passes_the_verification(string node, string part)
    {
        ExperimentDefinition experiment = ScenarioReader.ReadText(Scenario, "copied.yaml").Experiment!;
        using var world = new SimulatedWorld(experiment, new Trace());
        world.Kernel.RunUntil(world.Window.End + Duration.FromSeconds(1), CancellationToken.None);
        var stores = (StoresOnFiles)world.Nodes.Single(n => n.Id.ToString() == node).Stores;

        Copy(stores.Folder, _folder.Path);
        FolderVerdict verdict = FolderVerification.Run(_folder.Path, stores.Settings, LedgerSetup.AccountsOf(experiment));

        Assert.Equal([StorageProvider.StateFolder], verdict.Damage.Select(d => d.Part));
        Assert.Matches(@"bodies: [1-9]\d", verdict.Intact.Single(i => i.Part == part).Content);
    }

    private static void Copy(StorePath from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (StorePath child in from.Children(name => name != StorageProvider.StateFolder))
        {
            if (child.IsFolder)
                Copy(child, Path.Combine(to, child.Name));
            else
                File.WriteAllBytes(Path.Combine(to, child.Name), child.ReadBytes());
        }
    }
}
