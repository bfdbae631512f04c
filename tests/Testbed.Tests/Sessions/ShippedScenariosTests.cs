using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Testbed.Tests.Sessions;

public sealed class ShippedScenariosTests
{
    [Fact]
    public void Live_runs_refuse_only_the_sequencer_and_faults_that_a_real_machine_cannot_have()
    {
        string[] folders = ["scenarios/catalog", "samples", "samples/faults", "samples/scale", "samples/testing/files"];

        IEnumerable<string> refused = folders
            .SelectMany(folder => Directory.EnumerateFiles(RepositoryFolder.PathOf(folder), "*.yaml"))
            .Where(file => LiveSupport.Faults(ScenarioReader.Read(file, []).Experiment!, inProcess: false).Any())
            .Select(file => Path.GetFileNameWithoutExtension(file));

        Assert.Equal(
            "clock-jump duplicates failed-sync memory-pressure power-cut power-failure restored-backup sequencer wrong-date",
            string.Join(' ', refused.Order(StringComparer.Ordinal)));
    }
}
