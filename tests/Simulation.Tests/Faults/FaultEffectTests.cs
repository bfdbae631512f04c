using Aurigraph.Measurement;
using Aurigraph.Simulation.Tests.World;

namespace Aurigraph.Simulation.Tests.Faults;

/// <summary>Each kind of fault has its effect, ends when it should, and leaves other faults alone.</summary>
[Trait("Category", "slow")]
public sealed class FaultEffectTests
{
    [Fact]
    public void Overlapping_slow_disks_end_one_after_the_other()
    {
        // The strong fault ends at 3 s. Until 5 s, the disk still has a tenth of its speed.
        int follower = Run("- { at: 2s, slow: validator-1, disk: 0.9, for: 1s }").Leaders[0].Leader.Number == 2 ? 1 : 2;
        string strongFault = $"- {{ at: 2s, slow: validator-{follower}, disk: 0.001, for: 1s }}";
        RunResult both = Run($"{strongFault}\n- {{ at: 2s, slow: validator-{follower}, disk: 0.1, for: 3s }}");
        double strong = Run(strongFault).Nodes[follower - 1].LagMs.Max!.Value;

        Assert.InRange(strong, 500, 1_500);
        Assert.InRange(both.Nodes[follower - 1].LagMs.Max!.Value, 0.9 * strong, 2_000);
        Assert.Equal(2, both.Faults.Count);
    }

    [Fact]
    public void Faults_on_a_stopped_node_are_not_listed_but_reported_as_without_effect()
    {
        RunResult result = Run("""
            - { at: 2s, crash: validator-1 }
            - { at: 3s, slow: validator-1, disk: 0.01, for: 1s }
            - { at: 3s, isolate: validator-1, direction: both, for: 1s }
            - { at: 4s, crash: validator-1 }
            """);

        Assert.Equal("validator-1 crashed", Assert.Single(result.Faults).Text);
        Assert.Equal(3, result.Warnings.Count(w => w.Code == "faults.no-effect"));
    }

    [Fact]
    public void A_fault_counts_if_its_node_starts_before_it_ends()
    {
        RunResult result = Run("""
            - { at: 2s, crash: validator-1, restartAfter: 1s }
            - { at: 2.5s, isolate: validator-1, direction: both, for: 2s }
            """);

        Assert.Equal(2, result.Faults.Count);
        Assert.DoesNotContain("faults.no-effect", result.Warnings.Select(w => w.Code));
    }

    [Fact]
    public void A_repeated_fault_without_an_end_goes_on_until_the_end_of_the_run() =>
        Assert.InRange(Run("- { from: 1s, every: 500ms, pause: validator-1, for: 1ms }").Faults.Count, 16, 18);

    [Fact]
    public void A_process_that_crashes_while_it_is_paused_runs_after_its_restart()
    {
        RunResult result = Run("""
            - { at: 2s, pause: validator-1, for: 5s }
            - { at: 3s, crash: validator-1, restartAfter: 500ms }
            """);

        Assert.InRange(result.Nodes[0].LagMs.Max!.Value, 1_000, 2_500);
    }

    [Fact]
    public void A_pause_from_before_a_restart_does_not_end_a_later_one()
    {
        RunResult result = Run("""
            - { at: 2s, pause: validator-1, for: 4s }
            - { at: 3s, crash: validator-1, restartAfter: 500ms }
            - { at: 5s, pause: validator-1, for: 3s }
            """);

        Assert.InRange(result.Nodes[0].LagMs.Max!.Value, 2_900, 4_000);
    }

    [Fact]
    public void All_faults_that_wait_for_a_leader_hit_the_next_one() => Assert.Equal(2, Run("""
        - { at: 10ms, slow: leader, disk: 0.5, for: 3s }
        - { at: 10ms, slow: leader, cpu: 0.5, for: 3s }
        """).Faults.Count);

    [Fact]
    public void A_leader_whose_disk_hangs_is_replaced_although_its_heartbeats_go_on()
    {
        RunResult result = Run("- { at: 3s, stall: leader, for: 4s }", "consensus: { diskStallTimeout: 500ms }");

        Assert.Equal(2, result.Leaders.Select(l => l.Leader).Distinct().Count());
        Assert.InRange(result.Leaders[^1].StartMs - 3_000, 400, 1_500);
        Assert.InRange(result.Consensus.LongestStandstillMs, 0, 400); // Until then, the followers commit small batches without its disk.
    }

    [Fact]
    public void A_node_with_a_full_disk_stops_and_starts_again_when_there_is_space()
    {
        RunResult result = Run("- { at: 3s, diskError: validator-1, for: 2s }");

        Assert.Equal(1, result.Health.Restarts);
        Assert.All(result.Nodes, n => Assert.True(n.Up));
    }

    [Fact]
    public void A_damaged_log_keeps_its_node_down_and_loses_nothing()
    {
        RunResult result = Run("- { at: 3s, crash: validator-1, restartAfter: 500ms, disk: damaged }");

        Assert.False(result.Nodes[0].Up);
        Assert.Equal(0, result.Throughput.Lost);
    }

    [Fact]
    public void A_power_failure_loses_acknowledged_transactions_if_writes_are_not_synced()
    {
        const string Failure = "- { at: 5s, crash: here, restartAfter: 500ms, disk: unsynced }";

        Assert.Equal(0, Run(Failure).Throughput.Lost);
        RunResult lossy = Given.Unjudged(Scenario(Failure, "storage: { sync: none }"));
        Assert.True(lossy.Throughput.Lost > 0);
        Assert.NotEmpty(lossy.Safety.Violations);
    }

    [Fact]
    public void A_crash_loop_is_down_twice_as_long_each_time()
    {
        RunResult result = Run("- { at: 2s, crash: validator-1, restartAfter: 300ms, crashes: 3 }");

        FaultSpan span = Assert.Single(result.Faults);
        Assert.Equal(300 * (1 + 2 + 4 + 2), span.EndMs - span.StartMs, 0.001);
        Assert.Equal(3, result.Health.Restarts);
    }

    [Fact]
    public void A_leader_hands_over_without_a_pause()
    {
        RunResult result = Run("- { at: 3s, transfer: validator-1 }\n- { at: 5s, transfer: validator-3 }");

        Assert.Equal("validator-3", result.Leaders[^1].Leader.ToString());
        Assert.True(result.Consensus.LeaderlessMs < 10, $"{result.Consensus.LeaderlessMs} ms without a leader");
    }

    [Fact]
    public void The_leader_can_leave()
    {
        RunResult result = Run("- { at: 5s, leave: leader }", "consensus: { electionTimeout: 200ms }", validators: 5);

        Assert.Equal(4, result.Consensus.Voters);
        Assert.Equal(0, result.Throughput.Lost);
        Assert.True(result.Consensus.LeaderlessMs < 100, $"{result.Consensus.LeaderlessMs} ms without a leader");
    }

    [Fact]
    public void Memory_taken_by_others_kills_a_container_that_exceeds_its_limit() =>
        Assert.False(Run("- { at: 3s, memory: validator-container-1, take: 990MB, for: 1s }").Nodes[0].Up);

    [Fact]
    public void Repeated_messages_broken_connections_and_wrong_clocks_change_nothing_that_is_final()
    {
        RunResult result = Run("""
            - { at: 2s, duplicate: here, share: 0.3, delay: 300ms, for: 5s }
            - { from: 2s, every: 100ms, until: 7s, reset: { from: validator-1, to: validator-2 } }
            - { at: 2s, clock: validator-1, rate: 1.5, for: 3s }
            - { at: 3s, clock: validator-2, jump: 1s, for: 3s }
            """);

        Assert.Equal(0, result.Throughput.Lost);
        Assert.Single(result.Nodes.Select(n => (n.StateHash, n.AppliedIndex)).Distinct());
    }

    [Fact]
    public void A_slow_link_is_as_fast_as_before_once_the_fault_has_ended()
    {
        RunResult result = Run("""
            - { at: 3s, link: { from: validator-1, to: validator-2 }, bandwidth: 1Kbps, loss: 0.9, for: 100ms }
            - { at: 3s, link: { from: validator-3, to: validator-2 }, bandwidth: 1Kbps, loss: 0.9, for: 100ms }
            """);

        Assert.InRange(result.Nodes[1].LagMs.Max!.Value, 0, 1_000);
    }

    [Fact]
    public void The_nodes_of_an_isolated_region_keep_their_leader() =>
        Assert.Equal(0, Run("- { at: 3s, isolate: here, for: 2s }").Consensus.Elections);

    [Fact]
    public void A_one_way_partition_cuts_only_what_the_first_group_sends()
    {
        const string Cut = "partition: [[business-1], [rest]], for: 2s";

        Assert.True(Run($"- {{ at: 3s, {Cut}, oneWay: true }}").Consensus.LongestStandstillMs > 1_900);
        Assert.Equal(0, Run($"- {{ at: 3s, {Cut}, oneWay: true }}").Consensus.Elections);
    }

    [Fact]
    public void The_startup_time_makes_an_outage_longer()
    {
        const string Crash = "- { at: 3s, crash: business-1, restartAfter: 1s }";

        double atOnce = Run(Crash).Consensus.LongestStandstillMs;

        Assert.Equal(atOnce + 2_000, Run(Crash, "runtime: { startup: 2s }").Consensus.LongestStandstillMs, 100.0);
    }

    [Fact]
    public void Pauses_delay_a_startup_but_a_cut_during_it_has_no_effect()
    {
        RunResult result = Run("""
            - { at: 2s, crash: business-1, restartAfter: 1s }
            - { at: 3.2s, isolate: business-1, for: 100ms }
            - { at: 3.5s, pause: business-1, for: 2s }
            - { at: 4.5s, pause: business-1, for: 2s }
            """, "runtime: { startup: 1s }");

        Assert.InRange(result.Consensus.LongestStandstillMs, 5_000, 5_500); // Down from 2 s to 7 s, then the first commit.
        Assert.Single(result.Warnings, w => w.Code == "faults.no-effect");
    }

    [Fact]
    public void A_node_that_crashes_while_it_starts_stays_down()
    {
        RunResult result = Run("""
            - { at: 2s, crash: validator-1, restartAfter: 1s }
            - { at: 4s, crash: validator-1 }
            """, "runtime: { startup: 2s }");

        Assert.Equal((false, 0, 2), (result.Nodes[0].Up, result.Health.Restarts, result.Faults.Count));
    }

    [Fact]
    public void Frequent_outages_are_standstills_and_not_the_usual_pace()
    {
        RunResult result = Run("- { from: 1s, every: 300ms, until: 8500ms, pause: here, for: 200ms }",
            "consensus: { electionTimeout: 400ms, heartbeat: 20ms }");

        Assert.InRange(result.Consensus.StandstillMs, 25 * 180, 25 * 250);
    }

    private static RunResult Run(string faults, string settings = "", int validators = 3) =>
        Given.Result(Scenario(faults, settings, validators));

    private static string Scenario(string faults, string settings, int validators = 3) => $$"""
        warmup: 1s
        duration: 8s
        drain: 30s
        deployment:
          containers:
            - { role: validator, count: {{validators}}, cores: 2, memory: 1GB, region: here }
            - { role: business, cores: 2, memory: 1GB }
        network: { default: { latency: 250us } }
        workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
        {{settings}}
        faults:
        {{faults}}
        """;
}
