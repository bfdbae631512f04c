using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity;
using Aurigraph.Units;

namespace Aurigraph.Studies.Tests.Metastability;

[Trait("Category", "slow")]
public sealed class RetryStormTests
{
    /// <summary>Nodes apply a transaction in 5 ms, so they carry 200 per second.</summary>
    private const string Network = """
        schema: aurigraph.sim/1
        name: storm
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        network: { default: { latency: 250us } }
        costs: { base: free, applyPerTransaction: 5ms }
        batching: { maxTransactions: 10, maxDelay: 10ms }
        mempool: { maxTransactions: 100K }
        workload: { arrival: constant, retry: { after: 10ms, max: 3, timeout: 1s }, stages: [{ rate: 40/s, for: rest }] }

        """;

    /// <summary>Once answers take longer than the time-out, each request causes 1 + retries attempts. The overload lasts if these exceed
    /// the capacity: load * (1 + 3) > 200 per second, so the edge is at 50 per second.</summary>
    [Theory]
    [InlineData(47.5, true)]
    [InlineData(52.5, false)]
    public async Task An_overload_lasts_if_the_retries_of_the_load_exceed_the_capacity(double load, bool recovers) => Assert.Equal(recovers,
        await Storm(within: 150).RecoversAsync(load, StormTrigger.Outage, Duration.FromSeconds(5), CancellationToken.None));

    [Fact]
    public async Task A_mempool_that_is_emptied_within_the_timeout_keeps_no_overload() => Assert.True(
        await Storm(within: 5, "mempool.maxTransactions=100")
            .RecoversAsync(100, StormTrigger.Outage, Duration.FromSeconds(10), CancellationToken.None));

    [Fact]
    public async Task A_load_above_the_capacity_needs_no_disturbance() =>
        Assert.Equal(Duration.Zero, await Storm(within: 5).ShortestFatalAsync(250, StormTrigger.Outage, CancellationToken.None));

    [Fact]
    public Task Random_gaps_in_a_low_load_are_no_overload() => Assert.AllAsync(Enumerable.Range(1, 8), async seed => Assert.True(
        await Storm(within: 1, "workload.arrival=poisson", $"seed={seed}")
            .RecoversAsync(20, StormTrigger.Outage, Duration.Zero, CancellationToken.None)));

    private static RetryStorm Storm(int within, params string[] overrides)
    {
        ExperimentDefinition? scenario = ScenarioReader.ReadText(Network, "storm.yaml", overrides).Experiment;
        return new RetryStorm(
            new SimulatedProbes(1, null), scenario!, Duration.FromSeconds(10), Duration.FromSeconds(within));
    }
}
