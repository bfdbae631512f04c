using Aurigraph.Experiment;
using Aurigraph.Scenarios.Costs;

namespace Aurigraph.Scenarios.Tests;

public class NodeCostTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: costs
        deployment: { containers: [ { role: validator, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB } ] }
        workload: { stages: [ { rate: 100/s, for: rest } ] }

        """;

    [Fact]
    public void Each_cost_has_its_key_and_the_reference_table_states_it()
    {
        Assert.Equal(Enum.GetValues<NodeCost>(), NodeCostKey.All.Select(k => k.Cost));
        Assert.Empty(NodeCostKey.All.Select(k => k.Name).Except(CostTableFile.Reference.Costs.Select(c => c.Key)));
    }

    [Fact]
    public void The_speed_of_cores_changes_CPU_times_but_not_delays_or_sizes()
    {
        NodeCosts costs = Read("costs={ base: free, wakeUp: 40us, wakeUpLatency: 30us, allocationPerMessage: 1KB }", "machine.coreSpeed=2")
            .Experiment!.Costs.Node;
        Assert.Equal(
            (20e3, 30e3, 1e3), (costs.Of(NodeCost.WakeUp), costs.Of(NodeCost.WakeUpLatency), costs.Of(NodeCost.AllocationPerMessage)));
    }

    [Theory]
    [InlineData("costs=reference", null)]
    [InlineData("costs=free", null)]
    [InlineData("costs=reference-0.4.0", null)]
    [InlineData("costs=unknown-disk", null)]
    [InlineData("costs=skylake-2ghz", null)]
    [InlineData("costs={ version: 0.4.0, machine: ours }", "costs.other-release")]
    [InlineData("costs=reference-0.3.0", "costs.other-release")]
    [InlineData("costs={ messageConstant: 5us }", null)]
    [InlineData("costs={ kernel: { lookup: 8ns }, messageConstant: 5us }", "costs.incomplete")]
    [InlineData("costs={ version: 0.0.1-old }", "costs.other-release")]
    [InlineData("costs={ version: 0.3.0 }", "costs.other-release")]
    [InlineData("costs={ version: 0.2.0, date: 2026-11-30 }", "costs.other-release")]
    public void A_table_of_another_node_gets_a_warning(string costs, string? code) =>
        Assert.Equal(code, Read(costs).Warnings.SingleOrDefault(w => w.Code.StartsWith("costs.", StringComparison.Ordinal))?.Code);

    [Fact]
    public void A_cold_start_that_the_table_cannot_honour_gets_a_warning() =>
        Assert.Contains(Read("costs=free", "runtime.start=cold").Warnings, w => w.Code == "costs.without-node");

    [Fact]
    public void The_host_of_the_driver_must_exist() =>
        Assert.Contains("no host `there`", Assert.Single(Read("workload.client.host=there").Errors).ToString(), StringComparison.Ordinal);

    private static ScenarioReading Read(params string[] overrides) => ScenarioReader.ReadText(Scenario, "costs.yaml", overrides);
}
