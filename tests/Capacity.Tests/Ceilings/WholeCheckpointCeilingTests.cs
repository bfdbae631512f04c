using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Ceilings;

public sealed class WholeCheckpointCeilingTests
{
    private const string Lean = """
        schema: aurigraph.sim/1
        name: lean
        warmup: 1s
        duration: 3s
        drain: 1s
        deployment:
          containers:
            - { role: validator, count: 5, cores: 4, memory: 8GB }
            - { role: business, count: 6, cores: 12, memory: 8GB }
        network: lan-10g
        storage: { state: memory, checkpointInterval: 30s, nonces: ordered }
        costs: { diskBandwidth: 2GB/s, diskSyncLatency: 100us }
        workload: { accounts: { count: 100M }, stages: [ { rate: 1M/s, for: rest } ] }
        """;

    [Theory]
    [InlineData("1M")]
    [InlineData("100M")]
    public void Checkpoints_do_not_limit_a_million_whatever_the_number_of_accounts(string accounts) => Assert.DoesNotContain(
        CeilingLadder.Of(Read($"workload.accounts.count={accounts}")),
        c => c is { Resource: Resources.Checkpoints or Resources.StoreMerging or Resources.DiskBandwidth, Tps: < 4e6 });

    [Fact]
    public void A_simulation_commits_what_the_thread_of_the_log_can_write()
    {
        // Batches are full at both loads. Larger ones would have fewer headers to write. Commits come in groups of several
        // tenths of a second, and the window must be long enough for one such group to stay within the bound.
        ExperimentDefinition experiment =
            Read("costs.writePerByte=200ns", "network.window=400KB", "duration=48s", "batching.maxTransactions=20");
        double ceiling = Given.Ceiling(experiment, Resources.LogWriter).Tps;
        Assert.InRange(Given.Run(experiment, 1.2 * ceiling).Throughput.CommittedTps / ceiling, 0.9, 1.02);
    }

    [Theory]
    [InlineData("any", 1_625_000_000)]
    [InlineData("ordered", 4_875_000_000)]
    public void Container_and_process_budget_count_the_memory_of_accounts(string nonces, long bytes)
    {
        ExperimentDefinition experiment = Read($"storage.nonces={nonces}");
        Container container = experiment.Deployment.Containers[0];
        Assert.Equal(bytes, container.StateCache.Bytes);
        Assert.InRange(ProcessBudget.Of(experiment, container.Nodes).Least.Bytes, bytes + 1_000_000_000, bytes + 2_000_000_000);
    }

    [Fact]
    public void A_simulation_writes_each_checkpoint_once_and_merges_nothing()
    {
        string[] small = ["workload.accounts.count=1M", "storage.checkpointInterval=1s", "storage.nonces=any"];
        double with = Given.Run(Read(small), 500).Storage.WrittenBytesPerSecond;
        double without = Given.Run(Read([.. small, "storage.checkpointInterval=1h"]), 500).Storage.WrittenBytesPerSecond;
        Assert.Equal(11 * 8e6, with - without, 0.03 * 11 * 8e6);
    }

    [Theory]
    [InlineData("storage.state=disk", "set `state: memory`")]
    [InlineData("storage.engine=memory", "use another engine")]
    [InlineData("storage.checkpointInterval=0s", "checkpointInterval")]
    [InlineData("workload.accounts.count=1000M", "at most 700M accounts")]
    public void Keys_that_do_not_fit_each_other_are_refused_with_a_remedy(string change, string message) =>
        Assert.Contains(message, string.Join('\n', ScenarioReader.ReadText(Lean, "lean.yaml", [change]).Errors), StringComparison.Ordinal);

    private static ExperimentDefinition Read(params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Lean, "lean.yaml", overrides);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return reading.Experiment;
    }
}
