using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Transactions;
using Aurigraph.Live.Warming;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Tests.Live;

public class PracticeLoadTests
{
    [Theory]
    [InlineData("http", "seed=1", 50)]
    [InlineData("grpc", "workload.mix=[{name: slow, share: 100%, cpu: 1s}]", 50)]
    [InlineData("grpc-batch", "workload.transactionSize=20KB", 50)]
    [InlineData("driver", "seed=1", 0)]
    public async Task A_practice_takes_its_transfers_through_the_protocol_of_the_clients(string protocol, string setting, long expected)
    {
        ExperimentDefinition experiment = ScenarioReader.Read(
            "quickstart", [$"workload.client.protocol={protocol}", "crypto.scheme=ed25519", setting]).Experiment!;
        using var keys = new AccountKeys(experiment.Crypto.Scheme, experiment.Seed);
        using var limit = new CancellationTokenSource(Stuck.After);
        List<string> warnings = [];

        long final = await new PracticeLoad(experiment, keys, warnings.Add).RunAsync(50, limit.Token);

        Assert.Empty(warnings);
        Assert.Equal(expected, final);
    }

    [Fact]
    [Trait("Category", "live")]
    public async Task A_node_that_has_warmed_up_has_seen_no_transaction()
    {
        await using OperatedNetwork network = new(nodes: 1);
        IReadOnlyList<Container> containers = network.Write("alone.yaml", """
            schema: aurigraph.sim/1
            name: alone
            deployment: { containers: [ { role: validator, cores: 2, memory: 1GB } ] }
            workload:
              submitTo: validator
              accounts: { count: 1000 }
              client: { protocol: http }
              stages: [ { rate: 1/s, for: rest } ]
            """);
        CommandProcess process = network.Start(containers[0], "alone.yaml");

        await network.UntilReadyAsync(containers);

        string metrics = await network.MetricsAsync(containers[0].Nodes[0]);
        string[] counters = [.. metrics.Split('\n').Where(line => line.StartsWith("aurigraph_transactions_", StringComparison.Ordinal))];
        Assert.NotEmpty(counters);
        Assert.All(counters, line => Assert.EndsWith(" 0", line, StringComparison.Ordinal));
        Assert.DoesNotContain("warming up failed", process.LastSaid, StringComparison.Ordinal);
    }
}
