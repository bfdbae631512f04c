using Aurigraph.Scenarios;

namespace Aurigraph.Fuzzing.Tests;

/// <summary>Networks whose batches and backlogs are larger than buffers, windows or memory still recover.</summary>
public sealed class FullSizeBacklogTests
{
    private const string Text = """
        schema: aurigraph.sim/1
        name: full-size
        warmup: 0s
        duration: 2s
        drain: 3s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        network: { nic: 10Gbps, window: 37MB }
        consensus: { dissemination: leader }
        mempool: { maxBytes: 200MB }
        storage: { state: memory, checkpointInterval: 5s, writeBuffer: 16MB }
        workload: { transactionSize: 1MB, accounts: { count: 1K }, stages: [{ rate: 100/s, for: rest }] }
        safety: { liveness: on }
        """;

    [Fact]
    public void A_follower_catches_up_on_more_bodies_than_a_connection_queues() => AssertRecovers(
        "network.peerBuffer=1MB", "batching.maxDelay=20ms", "faults=[{ at: 400ms, crash: follower, restartAfter: 1500ms }]");

    [Fact]
    public void Small_appends_do_not_keep_a_large_one_from_its_connection() => AssertRecovers(
        "network.messageBatching.maxDelay=2ms", "workload.transactionSize=4MB", "workload.stages[0].rate=60/s", "batching.maxDelay=20ms");

    [Fact]
    public void A_mempool_of_large_transactions_leaves_memory_to_send_them() =>
        AssertRecovers("deployment.containers[1].memory=256MB", "mempool.maxBytes=1GB", "workload.stages[0].rate=1000/s", "drain=10s");

    [Fact]
    public void A_batch_of_all_that_waited_for_the_first_leader_fits_into_a_validator_with_a_stated_budget() => AssertRecovers(
        "deployment.containers[0].memory=256MB", "runtime.base=150MB", "node.threadStack=16KB", "storage.cache=1MB", "drain=20s",
        "batching.policy=waiting", "batching.underWay=1", "batching.maxBytes=200MB", "consensus.electionTimeout=1s");

    [Fact]
    public void A_disk_that_fills_without_a_fault_is_a_finding() =>
        Assert.Equal("survival", Run("deployment.containers[0].disk.size=120MB")?.Property);

    [Fact]
    public void A_kill_at_the_memory_limit_is_a_finding_unless_a_fault_took_the_memory()
    {
        Assert.Equal("survival", Run("runtime.base=900MB", "node.threads=4", "workload.stages[0].rate=1000/s")?.Property);
        AssertRecovers("faults=[{ at: 1s, memory: validator-3, take: 1GB, for: 100ms }]");
    }

    private static void AssertRecovers(params string[] overrides) => Assert.Null(Run(overrides));

    private static Finding? Run(params string[] overrides) =>
        SeedRun.Execute(1, ScenarioReader.ReadText(Text, "full-size.yaml", overrides), CancellationToken.None).Finding;
}
