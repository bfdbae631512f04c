using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Runs.Tests;

public sealed class LargeNetworkTests
{
    private static readonly Lazy<ExperimentDefinition> TenThousand = new(() => Read(10_000).Experiment!);

    [Fact]
    public void Thousands_of_observers_reach_the_state_of_the_validators_across_a_partition()
    {
        RunResult result = Run(2_500, "duration=600ms", "faults=[{ at: 100ms, partition: [[slim-40], [rest]], for: 400ms }]");
        Assert.Equal(2_504, result.Nodes.Count);
        AssertAgreement(result);
    }

    [Fact]
    public void With_a_tree_the_traffic_of_validators_does_not_grow_with_the_observers()
    {
        double few = SentByValidators(Run(4));
        Assert.InRange(SentByValidators(Run(80)), 0.95 * few, 1.05 * few);
        Assert.True(SentByValidators(Run(80, "observers.dissemination=direct")) > 10 * few);
    }

    [Fact]
    public void The_tree_carries_the_stream_again_after_a_relay_has_restarted()
    {
        RunResult healed = Run(40, "warmup=7s", "faults=[{ at: 1s, crash: slim-1, restartAfter: 3s }]");
        AssertAgreement(healed);
        Assert.InRange(SentByValidators(healed) / SentByValidators(Run(40, "warmup=7s")), 0.9, 1.1);
    }

    [Fact]
    public void Observers_below_a_dead_relay_keep_up() => AssertAgreement(Run(40, "faults=[{ at: 1s, crash: slim-1 }]"));

    [Fact]
    public void Nodes_that_cannot_fit_into_memory_are_refused_with_the_estimate() => Assert.Matches(
        @"deployment.containers: the deployment has 5,000,002 nodes; even idle they need about [\d,.]+ GB",
        Assert.Single(Read(1, "deployment.containers[0].count=5000000").Errors).ToString());

    [Theory]
    [InlineData(false, 400_000_000, true)]
    [InlineData(false, 4_000_000_000, false)]
    [InlineData(true, 4_000_000_000, true)]
    public void The_memory_of_a_run_is_compared_with_that_of_the_machine(bool isLive, long available, bool isShort) =>
        Assert.Equal(isShort, RunEstimate.MemoryShortage(TenThousand.Value, isLive, available) is not null);

    [Fact]
    public void A_relay_with_little_memory_keeps_its_children_below_a_parent_with_plenty()
    {
        static double Sent(string memory) => SentByValidators(Run(1, $$"""
            deployment.containers=[
              { role: validator, count: 3, cores: 16, memory: 8GB }, { role: business, count: 2, cores: 32, memory: 8GB },
              { role: slim, count: 2, cores: 4, memory: 1GB }, { role: slim, count: 8, cores: 4, memory: {{memory}} } ]
            """,
            "network=lan-10g", "storage={ cache: 1MB, writeBuffer: 16MB }", "observers.fanOut=2", "batching.maxDelay=10ms",
            "warmup=3s", "duration=6s", "workload={ accounts: { count: 1K }, stages: [{ rate: 100K/s, for: rest }] }"));

        Assert.InRange(Sent("185MB") / Sent("1GB"), 0.95, 1.05);
    }

    [Theory]
    [InlineData(100_000_000, 1)]
    [InlineData(3_149_000_000, 2)]
    [InlineData(3_150_000_000, 3)]
    [InlineData(long.MaxValue, 8)]
    public void Parallel_runs_share_the_program_and_are_limited_by_memory(long available, int runs) =>
        Assert.Equal(runs, RunEstimate.ParallelRuns(8, SimulationMemory.Program + 1e9, available));

    [Fact]
    public void The_estimate_of_a_closed_loop_follows_its_clients_and_not_the_limit_of_the_stages()
    {
        ExperimentDefinition few = Read(1, "duration=60s", "batching.maxTransactions=20",
            "workload={ arrival: { closed: { clients: 4, think: 100ms } }, stages: [{ rate: 10M/s, for: rest }] }").Experiment!;

        Assert.InRange(few.ExpectedTransactions(), 2_300, 2_400);
        Assert.InRange(SimulationMemory.Peak(few) - SimulationMemory.Program, 0, 2e6);
    }

    [Fact]
    public void The_estimate_counts_batches_that_close_by_their_bytes() =>
        Assert.Equal(3_000, Read(1, "batching.maxBytes=400B").Experiment!.ExpectedBatches(), 1.0);

    private static double SentByValidators(RunResult result) =>
        result.Nodes.Where(n => n.Id.Role == NodeRole.Validator).Sum(n => (double)n.EgressBytes);

    private static void AssertAgreement(RunResult result)
    {
        Assert.Empty(result.Safety.Violations);
        Assert.True(Assert.Single(result.Nodes.Where(n => n.Up == true).DistinctBy(n => n.StateHash)).AppliedIndex > 5);
    }

    private static RunResult Run(int observers, params string[] overrides)
    {
        ScenarioReading reading = Read(observers, overrides);
        Assert.Empty(reading.Errors);
        return Simulator.Run(new LoadedScenario("tree.yaml", [], reading.Experiment!, reading), null, null, CancellationToken.None).Result;
    }

    private static ScenarioReading Read(int observers, params string[] overrides)
    {
        using var folder = ScenarioFolder.With("tree.yaml", $$"""
            schema: aurigraph.sim/1
            name: tree
            warmup: 0s
            duration: 3s
            deployment:
              containers:
                - { role: validator, count: 3, cores: 2, memory: 1GB }
                - { role: business, count: 1, cores: 2, memory: 1GB }
                - { role: slim, count: {{observers}}, cores: 1, memory: 1GB }
            observers: { dissemination: tree, fanOut: 4 }
            batching: { maxDelay: 50ms }
            workload: { stages: [{ rate: 1K/s, for: rest }] }
            safety: { liveness: on }
            """);
        return ScenarioReader.Read(folder["tree.yaml"], overrides);
    }
}
