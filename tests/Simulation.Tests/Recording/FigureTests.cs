using Aurigraph.Measurement;
using Aurigraph.Simulation.Tests.World;

namespace Aurigraph.Simulation.Tests.Recording;

/// <summary>Checks the figures of runs in which part of the transactions never became final.</summary>
public sealed class FigureTests
{
    [Theory]
    [InlineData("isolate: leader, direction: both, for: 3s", 1_700)]
    [InlineData("isolate: leader, direction: inbound, for: 3s", 3_300)]
    [InlineData("crash: leader, restartAfter: 3s", 1_700)]
    public void A_standstill_starts_at_the_last_commit_even_if_a_leader_remains(string error, double longestMs)
    {
        // A leader without inbound traffic still sends heartbeats, so its followers stay until its quorum check fails, after at most two
        // election timeouts.
        RunResult result = Given.Result(Small(3, 7, 4, 250) + $$"""

            consensus: { electionTimeout: 800ms, heartbeat: 80ms }
            faults: [ { at: 3s, {{error}} } ]
            """);

        Assert.InRange(result.Consensus.LeaderlessMs, 800 - (2 * 80), longestMs);
        Assert.InRange(result.Consensus.StandstillMs, 800 - (2 * 80), longestMs + 800);
        StandstillSpan span = Assert.Single(result.Standstills, s => s.StartMs > 1_000);
        Assert.InRange(span.StartMs, 2_900, 3_100);
        Assert.True(result.Finality.Max > result.Consensus.LeaderlessMs / 2);
        Assert.Equal(0, result.Finality.Unfinished);
    }

    [Fact]
    public void An_outage_that_most_transactions_wait_for_is_reported_and_so_is_a_short_one_beside_it()
    {
        RunResult result = Given.Result(Small(3, 19, 20, 100) + """

            faults:
              - { at: 2s, crash: leader, restartAfter: 1s }
              - { at: 4s, crash: validator-1, restartAfter: 14s }
              - { at: 4s, crash: validator-2, restartAfter: 14s }
            """);

        Assert.InRange(result.Consensus.LongestStandstillMs, 14_000, 16_000);
        Assert.Contains(result.Standstills, s => s is { StartMs: > 1_900, EndMs: < 4_000 });
    }

    [Fact]
    public void When_most_transactions_never_become_final_quantiles_exceed_any_limit()
    {
        RunResult result = Given.Result(Small(2, 6, 3, 150) + "\nfaults: [ { at: 3s, crash: validator-2 } ]");
        Throughput t = result.Throughput;

        Assert.True(result.Finality.Unfinished > result.Finality.Count);
        Assert.InRange(result.Finality.P95!.Value, 5_000, 9_000);
        Assert.True(result.Finality.IsAtLeast(95));
        Assert.Equal(t.InFlight + t.Abandoned, result.Timeline.Sum(r => r.Unfinished));
    }

    [Fact]
    public void A_second_without_finality_is_a_standstill_even_if_other_entries_commit()
    {
        // Register operations commit while bodies of batches wait for the leader's disk.
        RunResult result = Given.Result(Small(5, 9, 4, 500).Replace("maxTransactions: 10", "maxTransactions: 4", StringComparison.Ordinal)
            .Replace("workload: {", "workload: { operations: { model: register, clients: 5 },", StringComparison.Ordinal) +
                "\nfaults: [ { at: 3s, slow: leader, disk: 0.02, for: 3s } ]");

        double silent = result.Timeline.Where(r => r is { Second: > 1, CommittedTps: 0, InFlight: > 0 }).Sum(r => r.Seconds);
        Assert.True(result.Consensus.StandstillMs >= silent * 1_000,
            $"{silent} s without a commit in the timeline, {result.Consensus.StandstillMs} ms of standstill");
    }

    [Fact]
    public void Regular_commits_of_a_slow_system_are_not_standstills()
    {
        RunResult result = Given.Result(Small(3, 6, 2, 500) + "\ncosts: { applyPerTransaction: 20ms }");
        Assert.All(result.Timeline.Where(r => r is { Second: > 1 and < 7 }), r => Assert.InRange(r.CommittedTps, 30, 70));
        Assert.Equal(0, result.Consensus.StandstillMs);
    }

    [Fact]
    public void Finality_stands_still_while_the_only_business_node_is_down()
    {
        RunResult result = Given.Result(Small(3, 8, 2, 500) + "\nfaults: [ { at: 3s, crash: business-1, restartAfter: 2s } ]");
        Assert.InRange(result.Consensus.LongestStandstillMs, 1_900, 2_500);
    }

    [Fact]
    public void Rates_times_row_lengths_add_up_to_the_counts()
    {
        RunResult result =
            Given.Result(Small(3, 5, 2, 4).Replace("workload: {", "workload: { arrival: constant,", StringComparison.Ordinal));

        Assert.All(result.Timeline, r => Assert.InRange(r.OfferedTps, 0, 5));
        Assert.Equal(result.Throughput.Submitted, result.Timeline.Sum(r => r.OfferedTps * r.Seconds), 6);
        Assert.Equal(result.Throughput.Final, result.Timeline.Sum(r => r.CommittedTps * r.Seconds), 6);
        Assert.Equal(result.Throughput.InFlight, result.Timeline[^1].InFlight);
        Assert.Equal(result.Wall.VirtualSeconds!.Value, result.Timeline.Sum(r => r.Seconds), 6);
    }

    private static string Small(int validators, int seconds, int drain, int rate) => $$"""
        warmup: 1s
        duration: {{seconds}}s
        drain: {{drain}}s
        deployment:
          containers:
            - { role: validator, count: {{validators}}, cores: 2, memory: 1GB }
            - { role: business, count: 1, cores: 2, memory: 1GB }
        network: lan-10g
        storage: { cache: 32MB, writeBuffer: 16MB, dataSize: 16MB }
        batching: { maxTransactions: 10 }
        workload: { accounts: { count: 100K }, stages: [ { rate: {{rate}}/s, for: rest } ] }
        """;
}
