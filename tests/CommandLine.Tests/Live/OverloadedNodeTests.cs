using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Live.Time;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A validator and a business node in this process get far more load than their small mempool takes.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class OverloadedNodeTests
{
    [Theory]
    [InlineData(50_000L)]
    [InlineData(1_000_000_000L)]
    public async Task Each_transaction_that_was_due_is_acknowledged_rejected_or_counted_as_not_sent(long rate)
    {
        using var folder = ScenarioFolder.With("live.yaml", Scenario(rate));
        await using RunningNodes nodes = await RunningNodes.StartAsync(folder["live.yaml"], 2);
        await nodes.LeaderAsync();
        var origin = NodeId.Business(1);
        await using var driver = new LoadDriver(nodes.Experiment, nodes.Digest,
            new Dictionary<NodeId, NodeAddress> { [origin] = nodes.Addresses.Peers(origin) }, null, 1, _ => { });
        await driver.ConnectAsync(CancellationToken.None);

        driver.Start(MonotonicClock.Instance.Now);
        await Task.Run(driver.Finish);
        await nodes.UntilAsync(() => Task.FromResult(driver.Open == 0), "all submissions have an outcome");

        Assert.InRange(driver.Submitted + driver.Unsent, rate - 1, rate + 1);
        Assert.Equal(driver.Submitted, driver.Acknowledged.Count + driver.Refused);
        Assert.InRange(driver.Acknowledged.Count, 100, driver.Refused);
        Assert.Equal(driver.Acknowledged.Count, await nodes.SumAsync("aurigraph_transactions_admitted_total", origin));
    }

    private static string Scenario(long rate) => $$"""
        schema: aurigraph.sim/1
        name: live
        warmup: 0s
        duration: 1s
        deployment: { containers: [ { role: validator, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB } ] }
        consensus: { electionTimeout: 500ms, heartbeat: 100ms }
        batching: { maxDelay: 20ms }
        mempool: { maxTransactions: 100 }
        storage: { state: memory }
        crypto: { scheme: none }
        workload: { accounts: { count: 1K }, arrival: constant, stages: [ { rate: {{rate}}/s, for: rest } ] }
        """;
}
