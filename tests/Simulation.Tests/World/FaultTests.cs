using Aurigraph.Checkers;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Runs with crashed, slow and partitioned nodes.</summary>
[Trait("Category", "slow")]
[Trait("Suite", "promises")]
public sealed class FaultTests
{
    [Fact]
    public void Ten_leader_crashes_lose_and_abandon_no_transactions()
    {
        RunResult result = Given.Result(Small("duration: 52s", "- { from: 3s, every: 5s, until: 50s, crash: leader, restartAfter: 2s }"));
        Assert.Equal(10, result.Consensus.Elections);
        Assert.Equal(10, result.Consensus.LeaderChanges);
        Assert.Equal(0, result.Throughput.Lost);
        Assert.Equal(0, result.Throughput.Abandoned);
        Assert.Equal(result.Throughput.Submitted, result.Throughput.Final);
        Assert.Single(result.Nodes.Select(n => (n.StateHash, n.AppliedIndex)).Distinct());
    }

    [Fact]
    public void A_crashed_business_node_abandons_its_pending_transactions_and_restarts_with_a_new_incarnation()
    {
        RunResult result = Given.Result(Small("duration: 10s", "- { at: 4s, crash: business-1, restartAfter: 2s }"));
        Throughput t = result.Throughput;
        Assert.Equal(0, t.Lost);
        Assert.InRange(t.Abandoned, 1, 2000);
        Assert.True(t.CommittedUnacknowledged <= t.Abandoned);
        Assert.True(t.Rejections["unreachable"] > 0);
        Assert.Equal(t.Submitted, t.Final + t.Abandoned + t.Rejected);
        Assert.True(result.Timeline.Single(r => r.Second == 9).CommittedTps > 0.9 * result.Throughput.OfferedTps);
    }

    [Fact]
    public void Crashing_and_restarting_a_container_does_so_for_all_its_nodes()
    {
        RunResult result = Given.Result(Small("duration: 10s", "- { at: 4s, crash: validator-container-2, restartAfter: 2s }"));
        Assert.Equal(1, result.Health.Restarts);
        Assert.Equal(0, result.Throughput.Lost);
        Assert.All(result.Nodes, n => Assert.True(n.Up));
    }

    [Theory]
    [InlineData("20MB", 3)]
    [InlineData("2MB", 9)]
    public void A_node_that_was_down_longer_than_the_log_is_retained_gets_a_snapshot_at_the_configured_rate(string rate, int atLeastSeconds)
    {
        // The load ends at 12 s and the run when all nodes agree. The state has 40 MB and is requested right after 10 s.
        string scenario = Small("duration: 10s", "- { at: 3s, crash: validator-5, restartAfter: 7s }") + $$"""

            consensus: { retainedEntries: 100, snapshotRate: {{rate}} }
            storage: { dataSize: 40MB }
            """;
        RunResult result = Given.Result(scenario.Replace("drain: 10s", "drain: 60s", StringComparison.Ordinal));
        Assert.Equal(0, result.Throughput.Lost);
        Assert.Single(result.Nodes.Select(n => (n.StateHash, n.AppliedIndex)).Distinct());
        Assert.Empty(result.Safety.Violations);
        Assert.All(result.Nodes.Where(n => n.Id.Role == NodeRole.Validator), n => Assert.InRange(n.Memory.Log, 100, 100 * 4 * 84));
        Assert.InRange(result.Wall.VirtualSeconds!.Value, 10 + atLeastSeconds - 1, 60);
    }

    [Fact]
    public void The_event_log_shows_who_sends_a_snapshot_and_who_restores_it()
    {
        string[] log = Given.Log(Small("duration: 6s", "- { at: 2s, crash: validator-5, restartAfter: 3s }") +
            "\nconsensus: { retainedEntries: 50 }\nstorage: { dataSize: 4MB }");
        int sent = Array.FindIndex(log, l => l.Contains("sends validator-5 a snapshot up to", StringComparison.Ordinal));
        int restored = Array.FindIndex(log, l => l.Contains("validator-5   restores a snapshot", StringComparison.Ordinal));
        Assert.InRange(sent, 0, restored - 1);
    }

    [Fact]
    public void A_paused_leader_is_replaced_and_follows_when_it_resumes()
    {
        RunResult result = Given.Result(Small("duration: 10s", "- { at: 3s, pause: leader, for: 2s }"));
        FaultSpan pause = Assert.Single(result.Faults);
        Assert.Equal((3_000, 5_000), (pause.StartMs, pause.EndMs));
        Assert.Equal(2, result.Leaders.Select(l => l.Leader).Distinct().Count());
        Assert.Equal((0, 0), (result.Throughput.Lost, result.Finality.Unfinished));
        Assert.Single(result.Nodes.Where(n => n.Id.Role == NodeRole.Validator).Select(n => n.StateHash).Distinct());
    }

    [Fact]
    public void A_repeated_fault_that_waits_for_a_leader_does_not_fire_after_its_end()
    {
        RunResult result = Given.Result(Small("duration: 10s",
            "- { from: 2s, every: 10ms, until: 2100ms, crash: leader, restartAfter: 1ms }"));
        Assert.All(result.Faults, f => Assert.InRange(f.StartMs, 2_000, 2_100));
        Assert.NotEmpty(result.Faults);
    }

    [Theory]
    [InlineData("parallel")]
    [InlineData("leader")]
    public void One_dead_and_one_ten_times_slower_validator_of_twenty_barely_change_the_median(string dissemination)
    {
        RunResult healthy = Given.Result(Twenty(dissemination, ""));
        RunResult hurt = Given.Result(Twenty(dissemination, """
            faults:
              - { at: 1s, crash: validator-7 }
              - { at: 1s, slow: validator-9, cpu: 0.1, for: 8s }
              - { at: 1s, slow: validator-9, disk: 0.1, for: 8s }
            """));
        Given.Within(0.05, healthy.Finality.P50!.Value, hurt.Finality.P50!.Value);
        Assert.Equal(0, hurt.Throughput.Rejected);
        Assert.All(hurt.Nodes.Where(n => n.Id.Role == NodeRole.Business),
            n => Assert.True(n.Memory.Mempool + n.Memory.Network < 16_000_000));
        // Until it gives up on the dead validator, the leader keeps 2 s of the load for it.
        long RecentBytes(NodeId node) => node == hurt.Leaders[^1].Leader ? 2 * 100_000 * 314 : 0;
        Assert.All(hurt.Nodes.Where(n => n.Id.Role == NodeRole.Validator),
            n => Assert.True(n.Memory.Bodies <= (4 * 4_000_000) + RecentBytes(n.Id)));
    }

    [Fact]
    public void A_partition_heals_and_all_nodes_agree()
    {
        RunResult result = Given.Result(Small("duration: 10s", "- { at: 3s, partition: [[leader, validator-1], [rest]], for: 2s }"));
        Assert.Equal(0, result.Throughput.Lost);
        Assert.Equal(0, result.Throughput.InFlight);
        Assert.Single(result.Nodes.Select(n => (n.StateHash, n.AppliedIndex)).Distinct());
    }

    [Fact]
    public void The_same_seed_gives_the_same_trace_and_another_seed_gives_another()
    {
        string scenario = Small("duration: 3s", "- { at: 2s, crash: leader, restartAfter: 1s }");
        string first = Given.Run(scenario).Result.TraceHash;
        Assert.Equal(first, Given.Run(scenario).Result.TraceHash);
        Assert.NotEqual(first, Given.Run(scenario + "\nseed: 43").Result.TraceHash);
    }

    [Fact]
    public void Safety_checks_can_be_switched_off_and_do_not_change_the_run()
    {
        string scenario = Small("duration: 3s", "- { at: 2s, crash: leader, restartAfter: 1s }");
        RunResult watched = Given.Result(scenario);
        RunResult unwatched = Given.Result(scenario + "\nsafety: { checks: off }");
        Assert.Equal(SafetyMonitor.Properties, watched.Safety.Checked);
        Assert.Empty(unwatched.Safety.Checked);
        Assert.Equal(watched.TraceHash, unwatched.TraceHash);
        Assert.Equal(watched.Throughput.Final, unwatched.Throughput.Final);
    }

    private static string Small(string duration, string error) => $$"""
        warmup: 2s
        {{duration}}
        drain: 10s
        deployment:
          containers:
            - { role: validator, count: 5, nodes: 1, cores: 4, memory: 2GB }
            - { role: business, count: 2, nodes: 1, cores: 8, memory: 2GB }
            - { role: slim, count: 1, nodes: 1, cores: 4, memory: 2GB }
        network: lan-10g
        workload: { stages: [ { rate: 5K/s, for: rest } ] }
        faults:
          {{error}}
        """;

    private static string Twenty(string dissemination, string faults) => $$"""
        warmup: 3s
        duration: 6s
        drain: 20s
        deployment:
          containers:
            - { role: validator, count: 20, nodes: 1, cores: 4, memory: 2GB }
            - { role: business, count: 4, nodes: 1, cores: 8, memory: 2GB }
        network: lan-10g
        consensus: { dissemination: {{dissemination}} }
        storage: { engine: memory }
        workload: { stages: [ { rate: 100K/s, for: rest } ] }
        {{faults}}
        """;
}
