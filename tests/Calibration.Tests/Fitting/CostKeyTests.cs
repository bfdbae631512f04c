using Aurigraph.Calibration.Fitting;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Simulation.Threads;

namespace Aurigraph.Calibration.Tests.Fitting;

public sealed class CostKeyTests
{
    private static readonly CostTable Table = ScenarioReader.Read("option-b", ["costs=reference", "machine.coreSpeed=1"]).Experiment!.Costs;

    [Fact]
    public void Every_operation_that_a_simulation_counts_has_a_key() => Assert.All(Enum.GetValues<Operation>(),
        operation => Assert.Equal(NodeCostUnit.Cpu, CostKey.Named(NodeCostKey.NameOf(operation)).Unit));

    [Fact]
    public void A_key_reads_the_cost_that_a_table_states_under_its_name()
    {
        var stated = CostTableFile.Reference.Costs.ToDictionary(cost => cost.Key, cost => cost.Value);

        // A scenario keeps only the costs of its own clients.
        string[] clients =
            ["protocol: driver", "protocol: http, tls: true", "protocol: grpc, tls: true", "protocol: grpc-batch, tls: true"];
        CostTable[] tables = [.. clients.Select(client => ScenarioReader.Read(
            "million", ["costs=reference", $"workload.client={{{client}}}", "workload.queries.perTransaction=1"]).Experiment!.Costs)];

        Assert.All(CostKey.All.Where(key => key != CostKey.VerifySignature), key => Assert.Equal(stated[key.Name], tables.Max(key.In)));
    }

    [Fact]
    public void A_key_sets_its_own_cost_and_no_other() => Assert.All(CostKey.All, key =>
    {
        CostTable changed = key.Set(Table, 12_345);
        Assert.All(CostKey.All, other => Assert.Equal(other == key ? 12_345 : other.In(Table), other.In(changed)));
    });
}
