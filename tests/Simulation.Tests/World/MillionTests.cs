using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>The design for 1M signed TPS on Option B's hardware.</summary>
[Trait("Category", "slow")]
[Trait("Suite", "promises")]
public sealed class MillionTests
{
    [Theory]
    [InlineData("leader")]
    [InlineData("follower")]
    public void A_restarted_validator_catches_up_at_the_full_load_although_no_single_disk_can_supply_it(string restarted)
    {
        RunResult result = Run("duration=35s", "drain=0s", $"faults=[{{at: 4s, crash: {restarted}, restartAfter: 1s}}]");

        Assert.InRange(result.Nodes.Max(node => node.AppliedIndex) - result.Nodes.Min(node => node.AppliedIndex), 0, 100);
        Assert.InRange(result.Throughput.CommittedTps, 985_000, 1_010_000);
        Assert.InRange(result.Finality.P95!.Value, 0, 200);
    }

    [Theory]
    [InlineData("leader")]
    [InlineData("follower")]
    [InlineData("business-1")]
    [InlineData("slim-1")]
    public void After_the_loss_of_any_container_the_load_is_sustained_and_no_other_node_lags(string lost)
    {
        RunResult result = Run("warmup=7s", "duration=5s", $"faults=[{{at: 4s, crash: {lost}}}]");

        Assert.InRange(result.Throughput.CommittedTps, 990_000, 1_010_000);
        Assert.InRange(result.Finality.P95!.Value, 0, 200);
        Assert.Equal(9, result.Nodes.Count(node => node is { Up: true, LagMs.Max: < 200 }));
    }

    private static RunResult Run(params string[] changes) => SimulationRun.Execute(
        ScenarioReader.Read("option-b-million", changes).Experiment!, new RunIdentity("", new MachineEnvironment("", "", 1, ""))).Result;
}
