using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;

namespace Aurigraph.Capacity.Tests.Ceilings;

/// <summary>Three containers with 0.6 cores each share a host with two hardware threads.</summary>
public sealed class SharedCoresTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: shared-cores
        warmup: 3s
        duration: 3s
        drain: 100ms
        deployment:
          hosts: [ { id: a, cores: 2, memory: 8GB } ]
          containers:
            - { role: validator, host: a, cores: 0.6, memory: 1GB }
            - { role: business, host: a, cores: 0.6, memory: 1GB }
            - { role: slim, host: a, cores: 0.6, memory: 1GB }
        batching: { maxDelay: 20ms }
        storage: { state: memory, checkpointInterval: 30s }
        workload: { client: { protocol: grpc-batch }, accounts: { count: 10K }, stages: [ { rate: 1K/s, for: rest } ] }
        """;

    [Theory]
    [InlineData("pinned", "1")]
    [InlineData("quota", "1")]
    [InlineData("pinned", "0.6")]
    [InlineData("quota", "0.6")]
    public void A_load_a_quarter_below_the_lowest_ceiling_is_sustained_and_one_a_fifth_above_it_is_not(string limit, string smtYield)
    {
        ExperimentDefinition experiment = Read(limit, smtYield);
        double ceiling = CeilingLadder.Of(experiment)[0].Tps;

        (RunResult below, RunResult above) = (Given.Run(experiment, 0.75 * ceiling), Given.Run(experiment, 1.2 * ceiling));

        Assert.InRange(below.Finality.P95!.Value, 0, 200);
        Assert.InRange(above.Throughput.CommittedTps / ceiling, 0.85, 1.1);
    }

    [Fact]
    public void A_quota_that_is_spent_on_both_threads_of_a_core_yields_less_and_the_formula_says_so()
    {
        Ceiling alone = Given.Ceiling(Read("quota", "1"), Resources.Quota), paired = Given.Ceiling(Read("quota", "0.6"), Resources.Quota);

        Assert.InRange(paired.Tps / alone.Tps, 0.45, 0.65);
        Assert.Contains("for busy sibling threads", paired.Formula, StringComparison.Ordinal);
    }

    [Fact]
    public void A_small_quota_on_a_large_idle_host_counts_in_full() => Assert.Equal(Given.Ceiling(Read("quota", "1"), Resources.Quota).Tps,
        Given.Ceiling(Read("quota", "0.6", "deployment.hosts[0].cores=16"), Resources.Quota).Tps, tolerance: 1);

    private static ExperimentDefinition Read(string limit, string smtYield, params string[] changes) => ScenarioReader.ReadText(Scenario,
        "shared-cores.yaml", [$"deployment.containers[*].cpuLimit={limit}", $"deployment.hosts[0].smtYield={smtYield}", .. changes])
        .Experiment!;
}
