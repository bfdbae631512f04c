using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>No design that a study writes deletes more than its scenario.</summary>
public sealed class KeptArchiveTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.With("keeps.yaml", """
        schema: aurigraph.sim/1
        name: keeps
        duration: 5s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 1, memory: 1GB }
            - { role: business, cores: 1, memory: 1GB }
            - { role: slim, cores: 1, memory: 1GB }
        workload:
          client: { protocol: http }
          stages: [ { rate: 15K/s, for: rest } ]

        """);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_designs_of_plan_keep_the_archive()
    {
        (await _folder.RunAsync("plan", "keeps.yaml", "--target", "15K/s", "--no-verify", "--out", "designs")).Exits(0);

        AllKeepEverything();
    }

    [Fact]
    [Trait("Category", "slow")]
    public async Task The_designs_of_capacity_keep_the_archive()
    {
        await _folder.RunAsync("capacity", "keeps.yaml", "--seeds", "1", "--no-history", "--out", "designs");

        AllKeepEverything();
    }

    private void AllKeepEverything()
    {
        string[] files = Directory.GetFiles(_folder["designs"], "*.yaml");
        Assert.Contains("recommended.yaml", files.Select(Path.GetFileName));
        Assert.All(files.Select(file => ScenarioReader.Read(file).Experiment!), design =>
        {
            Assert.Null(design.Storage.Retention);
            Assert.Contains(design.Deployment.Containers, DiskFootprint.Archives);
        });
    }
}
