using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests;

/// <summary>A scenario has either the memory of real processes or a budget that it states.</summary>
public sealed class RuntimeMemoryTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: memory
        deployment: { containers: [{ role: validator, nodes: 3, cores: 2, memory: 2GB }, { role: business, cores: 2, memory: 2GB }] }
        workload: { stages: [{ rate: 10/s, for: rest }] }
        """;

    [Fact]
    public void By_default_processes_are_real_ones_and_the_resolved_scenario_says_so()
    {
        ScenarioReading reading = ScenarioReader.ReadText(Scenario, "memory.yaml");
        ExperimentDefinition again = ScenarioReader.ReadText(reading.ResolvedYaml, "resolved.yaml").Experiment!;

        Assert.Contains("base: auto", reading.ResolvedYaml, StringComparison.Ordinal);
        Assert.True(reading.Experiment!.ModelsProcessMemory);
        Assert.True(again.ModelsProcessMemory);
        Assert.Equal(ProcessBudget.Reserve(NodeRole.Validator, 3).Bytes + 328_000_000, again.Deployment.Containers[0].FixedMemory.Bytes);
    }

    [Theory]
    [InlineData("runtime.base=60MB", 60_000_000, 96_000)]
    [InlineData("node.threadStack=1MB", 100_000_000, 1_000_000)]
    [InlineData("deployment.containers[1].runtime.base=60MB", 100_000_000, 96_000)]
    [InlineData("deployment.containers[1].node.threadStack=1MB", 100_000_000, 96_000)]
    [InlineData("costs=free", 100_000_000, 96_000)]
    public void A_stated_size_or_a_table_without_memory_costs_gives_a_budget(string change, long runtime, long stack)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Scenario, "memory.yaml", [change]);

        foreach (ScenarioReading read in new[] { reading, ScenarioReader.ReadText(reading.ResolvedYaml, "resolved.yaml") })
        {
            Assert.False(read.Experiment!.ModelsProcessMemory);
            Assert.Equal(runtime + (512 * stack) + 328_000_000, read.Experiment.Deployment.Containers[0].FixedMemory.Bytes);
        }
    }

    [Fact]
    public void Only_the_scenarios_of_the_source_document_state_a_budget() => Assert.All(
        Catalog.BuiltIn.Scenarios(),
        s => Assert.Equal(
            s.Name.EndsWith("-as-guided", StringComparison.Ordinal) || s.Name.EndsWith("-as-written", StringComparison.Ordinal),
            !ScenarioReader.Read(s.Name).Experiment!.ModelsProcessMemory));
}
