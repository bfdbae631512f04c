using Aurigraph.Measurement;
using Aurigraph.Units;
using CsCheck;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Validators lose their disks under load.</summary>
public sealed class WipedDiskTests
{
    [Fact]
    public void A_validator_that_lost_its_disk_votes_again_before_the_next_crash_and_nothing_is_lost()
    {
        RunResult result = Given.Result(Network("duration: 5s", "- { at: 2500ms, crash: validator-2, restartAfter: 300ms, disk: wiped }",
            "- { at: 4s, crash: validator-1 }"));
        AllIsThere(result, up: 2);
        Assert.Equal(3, result.Consensus.Voters);
    }

    [Fact]
    public void A_second_crash_before_it_has_caught_up_stops_the_cluster_and_loses_nothing()
    {
        RunResult result = Given.Result(Network("duration: 5s", "- { at: 2500ms, crash: validator-2, restartAfter: 300ms, disk: wiped }",
            "- { at: 2801ms, crash: validator-1, restartAfter: 1s }"));
        AllIsThere(result, up: 3);
    }

    [Theory]
    [InlineData("- { at: 3740ms, crash: validator-2, restartAfter: 329ms, disk: wiped }",
        "- { at: 4443ms, crash: validator-3, restartAfter: 700ms }")]
    [InlineData("- { at: 5900ms, crash: validator-1, restartAfter: 90ms, disk: wiped }")]
    [InlineData("- { at: 5900ms, crash: validator-2, restartAfter: 90ms, disk: wiped }")]
    [InlineData("- { at: 5900ms, crash: validator-3, restartAfter: 90ms, disk: wiped }")]
    public void A_run_waits_until_a_validator_that_is_back_without_its_disk_votes(params string[] faults)
    {
        RunResult result = Given.Result("seed: 613\n" + Network("duration: 5s", faults));
        AllIsThere(result, up: 3);
        Assert.Equal(3, result.Consensus.Voters);
    }

    [Fact]
    public void The_same_disk_may_be_lost_repeatedly()
    {
        RunResult result = Given.Result(
            Network("duration: 6s", "- { from: 2500ms, every: 1s, until: 6s, crash: validator-3, restartAfter: 200ms, disk: wiped }"));
        AllIsThere(result, up: 3);
    }

    [Fact]
    public void Nothing_commits_after_most_disks_are_lost_at_once()
    {
        RunResult result = Given.Unjudged(Network("duration: 4s", "- { at: 3s, crash: validator-2, restartAfter: 300ms, disk: wiped }",
            "- { at: 3s, crash: validator-3, restartAfter: 300ms, disk: wiped }"));
        Assert.Equal(0, result.Timeline.Where(r => r.Second is 4 or 5).Sum(r => r.CommittedTps));
        Assert.All(result.Safety.Violations, v => Assert.StartsWith("acknowledged is committed", v, StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Category", "property")]
    public void Any_disk_loss_with_a_concurrent_crash_loses_nothing_and_all_validators_vote_again() =>
        Gen.Select(Gen.Int[1, 3], Gen.Int[2_000, 4_000], Gen.Int[50, 600], Gen.Int[1, 2], Gen.Int[-300, 900], Gen.UInt[1, 1_000]).Sample(
            (wiped, at, restart, other, after, seed) =>
            {
                int dies = 1 + ((wiped + other - 1) % 3);
                int diesAt = at + restart + after;
                // A run does not wait for a node that is down. With its warm-up, this one lasts for a second after the last crash.
                RunResult result = Given.Result($"seed: {seed}\n" + Network($"duration: {Math.Max(5_000, diesAt)}ms",
                    $"- {{ at: {at}ms, crash: validator-{wiped}, restartAfter: {restart}ms, disk: wiped }}",
                    $"- {{ at: {diesAt}ms, crash: validator-{dies}, restartAfter: 700ms }}"));
                AllIsThere(result, up: 3);
                Assert.Equal(3, result.Consensus.Voters);
            },
            iter: 12);

    private static void AllIsThere(RunResult result, int up)
    {
        Assert.Equal(0, result.Throughput.Lost);
        Assert.Equal(0, result.Throughput.Abandoned);
        Assert.Equal(result.Throughput.Submitted, result.Throughput.Final);
        NodeFigures[] running = [.. result.Nodes.Where(n => n.Up)];
        Assert.Equal(up, running.Count(n => n.Id.Role == NodeRole.Validator));
        Assert.Single(running.Select(n => (n.StateHash, n.AppliedIndex)).Distinct());
    }

    private static string Network(string duration, params string[] faults) => $$"""
        warmup: 1s
        {{duration}}
        drain: 20s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 4, memory: 8GB }
            - { role: business, cores: 4, memory: 8GB }
        network: lan-10g
        consensus: { electionTimeout: 500ms, heartbeat: 100ms }
        batching: { maxDelay: 10ms }
        workload: { stages: [ { rate: 500/s, for: rest } ] }
        faults:
          {{string.Join("\n  ", faults)}}
        """;
}
