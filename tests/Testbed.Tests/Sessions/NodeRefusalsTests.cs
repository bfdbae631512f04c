using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Testbed.Tests.Sessions;

public sealed class NodeRefusalsTests
{
    private const string Plain = """
        schema: aurigraph.sim/1
        name: plain
        deployment: { containers: [ { role: validator, count: 3, cores: 1, memory: 1GB } ] }
        workload: { submitTo: validator, stages: [ { rate: 100/s, for: rest } ] }
        """;

    [Theory]
    [InlineData("anyone could join the cluster", "live.listen=0.0.0.0")]
    [InlineData("workload.transactionSize", "live.basePort=9000", "workload.transactionSize=16B")]
    [InlineData(null, "live.basePort=9000", "workload.submitTo=leader", "faults=[{ at: 1s, slow: leader, cpu: 50%, for: 1s }]")]
    [InlineData(null, "live.listen=0.0.0.0", "live.secret=cluster.secret")]
    [InlineData(null, "live.listen=127.0.0.1")]
    [InlineData("workload.transactionSize", "workload.transactionSize=16B")]
    [InlineData("at most 100000000", "workload.accounts.count=150M")]
    public void A_scenario_that_nodes_would_refuse_gets_a_warning(string? cause, params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Plain, "plain.yaml", overrides);
        Assert.Empty(reading.Errors);

        if (cause is null)
            Assert.Empty(NodeRefusals.Of(reading));
        else
            Assert.Contains(cause, Assert.Single(NodeRefusals.Of(reading)).Text, StringComparison.Ordinal);
    }
}
