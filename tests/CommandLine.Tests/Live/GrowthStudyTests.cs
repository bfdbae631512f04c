using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>The procedure of docs/reference/rollouts.md, with the 51 nodes of Option B and the 65 of Option C, as a scale model.</summary>
[Trait("Category", "slow")]
[Collection(SerialCollection.Name)]
public sealed class GrowthStudyTests(ITestOutputHelper output)
{
    private static readonly string[] Model =
        ["live.slowdown=30", "warmup=0s", "duration=60s", "workload.stages=[{ rate: 900/s, for: rest }]", "workload.accounts.count=10K"];

    private static readonly string[] Appended =
    [
        """
        deployment.containers=[
          { role: validator, count: 4, nodes: 5, cores: 16, memory: 512MB },
          { role: business, count: 4, nodes: 4, cores: 14, memory: 448MB },
          { role: slim, count: 3, nodes: 3, cores: 8, memory: 256MB }, { role: slim, count: 3, nodes: 2, cores: 8, memory: 256MB },
          { role: validator, count: 2, nodes: 5, cores: 16, memory: 512MB }, { role: business, nodes: 4, cores: 14, memory: 448MB } ]
        """.ReplaceLineEndings(" "),
        "storage.cache=6MB", "storage.writeBuffer=12MB", "storage.writeBuffers=1",
    ];

    public static string? Obstacle => Environment.GetEnvironmentVariable("AURIGRAPH_GROWTH_STUDY") == "1"
        ? null : "This runs 65 nodes for three minutes. Set AURIGRAPH_GROWTH_STUDY=1.";

    [Requires(typeof(GrowthStudyTests))]
    public async Task Option_B_grows_to_the_nodes_and_settings_of_Option_C_under_load()
    {
        await using var network = new OperatedNetwork(65);
        IReadOnlyList<Container> before = network.Write("b.yaml", ScenarioReader.Read("option-b").ResolvedYaml, Model);
        IReadOnlyList<Container> after = network.Write("c.yaml", ScenarioReader.Read("option-c").ResolvedYaml, [.. Model, .. Appended]);
        Assert.Equal(ScenarioReader.Read("option-c").Experiment!.Deployment.AllNodes, after.SelectMany(c => c.Nodes).Order());
        foreach (Container container in before)
            network.Start(container, "b.yaml");
        await network.UntilReadyAsync(before);
        await network.LoadAsync("b.yaml", before);

        var clock = Stopwatch.StartNew();
        // A quarter of the containers of each role at a time.
        IEnumerable<(Container Container, int Wave)> waves = before.GroupBy(c => c.Role).SelectMany(r => r.Select((c, i) => (c, i % 4)));
        foreach (IGrouping<int, Container> wave in waves.GroupBy(w => w.Wave, w => w.Container))
            await network.RestartAsync([.. wave], "c.yaml");
        output.WriteLine($"{before.Count} containers restarted in {clock.Elapsed.TotalSeconds:0} s");
        clock.Restart();
        Container[] added = [.. after.Where(c => before.All(b => b.Id != c.Id))];
        foreach (Container container in added)
            network.Start(container, "c.yaml");
        await network.UntilReadyAsync(after);
        output.WriteLine($"{added.Length} new containers ready, with all validators voting, in {clock.Elapsed.TotalSeconds:0} s");
        await network.LoadAsync("c.yaml", added);
        await network.ServesAsync("all nodes run");
        output.WriteLine(await network.AuditAsync(after));
    }
}
