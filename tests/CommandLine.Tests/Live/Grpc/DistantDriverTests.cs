using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live.Clusters;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Live.Transactions;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Tests.Live.Grpc;

/// <summary>These tests run alone. This process carries the packets, so the garbage collections of other tests would lengthen the round
/// trip.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class DistantDriverTests
{
    /// <summary>In a round trip of 200 ms, one stream carries 16 of these transactions, which is a quarter of the rate. The 1,600 that are
    /// sent would then need 20 s, and the driver waits for at most 10 s.</summary>
    [RequiresTheory(typeof(DelayedHosts), "curl")]
    [InlineData("any")]
    [InlineData("ordered")]
    public async Task A_distant_driver_of_batches_is_not_held_to_one_window_in_a_round_trip(string nonces)
    {
        string node = DelayedHosts.AddressOf(1);
        using var hosts = new DelayedHosts(TimeSpan.FromMilliseconds(100));
        using var folder = ScenarioFolder.With("far.yaml", $$"""
            schema: aurigraph.sim/1
            name: far
            warmup: 0s
            duration: 5s
            drain: 5s
            deployment: { containers: [ { role: validator, cores: 2, memory: 1GB } ] }
            crypto: { scheme: none }
            storage: { state: memory, checkpointInterval: 30s, nonces: {{nonces}} }
            workload:
              submitTo: validator
              transactionSize: 4000B
              client: { protocol: grpc-batch }
              accounts: { count: 100, skew: none }
              stages: [ { rate: 320/s, for: rest } ]
            live: { listen: {{node}}, secret: secret, grpcPort: 9500, addresses: [ { node: validator-1, at: "{{node}}:7600" } ] }
            """);
        await File.WriteAllTextAsync(folder["secret"], new string('a', 64));
        string Ask(string path) =>
            TwoHosts.Run([.. hosts.Launcher(1), "sh", "-c", $"curl --silent --fail --noproxy '*' http://{node}:7602{path} || true"]);
        using var validator = CommandProcess.StartThrough(
            hosts.Launcher(1), folder["."], "node", "--config", "far.yaml", "--id", "validator-1", "--data", "data");
        await Eventually.HoldsAsync(() => Ask("/q/health/ready").Length > 0, () => validator.LastSaid);

        using var driver = CommandProcess.StartThrough(
            hosts.Launcher(2), folder["."], "drive", "far.yaml", "--target", $"validator-1={node}:7601", "--driver", "1", "--json");
        JsonNode figures = JsonNode.Parse((await driver.EndAsync()).Exits(0).Output)!;

        Assert.InRange((long)figures["acknowledged"]!, 1_400, 1_800);
        Assert.Equal(0, (long)figures["unanswered"]!);
        // A transfer that another one of its payer has overtaken is final too, but not paid.
        long[] balances = BalancesAfter(folder["far.yaml"], (int)figures["acknowledged"]!);
        foreach (int account in Enumerable.Range(0, 20))
            Assert.Equal(balances[account], (long)JsonNode.Parse(Ask($"/api/v11/accounts/{account}"))!["balance"]!);
    }

    private static long[] BalancesAfter(string scenario, int transfers)
    {
        const uint FirstSourceOfDriver1 = 1_025;
        var source = new TransferSource(ScenarioReader.Read(scenario, []).Experiment!, keys: null, FirstSourceOfDriver1);
        long[] balances = [.. Enumerable.Repeat(1_000_000L, 100)];
        for (int i = 0; i < transfers; i++)
        {
            var transfer = Node.Transactions.Transfer.Read(source.Next(1));
            balances[transfer.From] -= transfer.Amount;
            balances[transfer.To] += transfer.Amount;
        }
        return balances;
    }
}
