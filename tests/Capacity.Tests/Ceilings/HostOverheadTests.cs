using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;

namespace Aurigraph.Capacity.Tests.Ceilings;

/// <summary>A signature takes 1 ms of the host's only core, and nearly all other work of its node is free.</summary>
public sealed class HostOverheadTests
{
    private const string Text = """
        schema: aurigraph.sim/1
        name: overhead
        warmup: 4s
        duration: 8s
        drain: 1s
        deployment:
          hosts: [ { id: here, cores: 1, memory: 8GB } ]
          containers: [ { role: validator, cores: 1, memory: 4GB, host: here } ]
        consensus: { electionTimeout: 200ms, heartbeat: 50ms }
        batching: { maxDelay: 20ms }
        mempool: { maxTransactions: 200 }
        crypto: { scheme: ed25519 }
        storage: { state: memory }
        costs: { base: free, verifySignature: { ed25519: 1ms } }
        workload:
          submitTo: validator
          transactionSize: 9936B
          accounts: { count: 1K }
          stages: [ { rate: 1200/s, for: rest } ]
        """;

    [Fact]
    public void A_host_that_takes_half_a_millisecond_to_write_a_transaction_carries_two_thirds() =>
        BothCarryTwoThirds("costs.hostPerWrittenByte=50ns");

    [Fact]
    public void A_host_that_takes_half_a_millisecond_to_read_two_accounts_carries_two_thirds() => BothCarryTwoThirds(
        "costs.hostPerRead=250us", "costs.diskReadLatency=10us", "costs.storeReadsPerTransaction=2", "storage.state=disk",
        "storage.cache=100MB", "storage.writeBuffer=4MB", "workload.accounts.count=20M");

    private static void BothCarryTwoThirds(params string[] settings)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Text, "overhead.yaml", settings);
        Assert.Empty(reading.Errors);
        ExperimentDefinition experiment = reading.Experiment!;

        Ceiling lowest = CeilingLadder.Of(experiment)[0];
        double simulated = new SimulationJob(experiment).Run(CancellationToken.None).Throughput.CommittedTps;

        Assert.All([lowest.Tps, simulated], tps => Assert.Equal(667, tps, tolerance: 35));
        Assert.EndsWith("for the disk", lowest.Formula, StringComparison.Ordinal);
    }
}
