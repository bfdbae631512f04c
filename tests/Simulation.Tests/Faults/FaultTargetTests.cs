using Aurigraph.Measurement;
using Aurigraph.Simulation.Tests.World;

namespace Aurigraph.Simulation.Tests.Faults;

/// <summary>Faults on followers, and on links between regions and roles.</summary>
public sealed class FaultTargetTests
{
    [Theory]
    [InlineData("{ at: 1s, slow: follower, disk: 0.01, for: 100ms }", "follower {1}")]
    [InlineData("{ at: 0s, pause: follower, for: 100ms }", "follower {1} paused")]
    [InlineData("{ at: 1s, leave: follower }", "follower {1} leaves")]
    [InlineData("{ at: 1s, transfer: follower }", "handed over to follower {1}")]
    [InlineData("{ at: 0s, link: { from: leader, to: follower }, latency: 5ms, for: 1s }", "link leader {0} to follower {1} degraded")]
    [InlineData("{ at: 1s, reset: { from: follower, to: follower } }", "between follower {1} and follower {2} reset")]
    [InlineData("{ at: 1s, partition: [[follower, follower], [rest]], for: 50ms }", "partition follower {1}, follower {2} | rest")]
    [InlineData("{ at: 1s, isolate: follower, for: 50ms }, { at: 1010ms, crash: follower }", "follower {2} crashed")]
    [InlineData("{ at: 1s, isolate: follower, for: 50ms }, { at: 1100ms, crash: follower }", "follower {1} crashed")]
    [InlineData("{ at: 1s, crash: follower }, { at: 1100ms, pause: follower, for: 10ms }", "follower {2} paused")]
    public void A_follower_is_the_first_running_validator_that_neither_leads_nor_has_another_fault(string faults, string last)
    {
        RunResult result = Run(faults);

        string leader = result.Leaders[0].Leader.ToString();
        string[] followers = [.. Enumerable.Range(1, 3).Select(n => $"validator-{n}").Where(n => n != leader)];
        Assert.Contains(string.Format(null, last, leader, followers[0], followers[1]), result.Faults[^1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_follower_can_crash_together_with_the_leader()
    {
        RunResult result = Run("{ at: 1s, crash: leader, restartAfter: 100ms }, { at: 1s, crash: follower, restartAfter: 100ms }");

        Assert.Equal([1_000d, 1_000d], result.Faults.Select(f => f.StartMs));
        Assert.Equal(2, result.Health.Restarts);
    }

    [Fact]
    public void A_fault_that_finds_no_follower_is_reported()
    {
        RunResult result = Run("{ from: 1s, every: 1ms, until: 1003ms, crash: follower, restartAfter: 100ms }");

        Assert.Equal(2, result.Faults.Count);
        Assert.Contains("no running follower is left", Assert.Single(result.Warnings, w => w.Code == "faults.no-effect").Text,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_region_with_the_name_follower_keeps_it()
    {
        RunResult result = Run("{ at: 1s, crash: follower, restartAfter: 100ms }", east: "follower");

        Assert.Equal(("follower crashed", 3L), (Assert.Single(result.Faults).Text, (long)result.Health.Restarts));
    }

    [Theory]
    [InlineData("from: east, to: west", "", 80)]
    [InlineData("from: east, to: west", ", oneWay: true", 40)]
    [InlineData("from: east, to: east", "", 80)]
    public void A_link_between_regions_delays_all_paths_between_them(string ends, string more, double addedMs)
    {
        double usual = Run("").Finality.P50!.Value;
        double slow = Run($"{{ at: 700ms, link: {{ {ends} }}, latency: 40ms, for: 5s{more} }}").Finality.P50!.Value;

        Assert.InRange(slow - usual, addedMs - 15, addedMs + 15);
    }

    private static RunResult Run(string faults, string east = "east") => Given.Result($$"""
        warmup: 1s
        duration: 1s
        drain: 5s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB, region: {{east}} }
            - { role: business, cores: 2, memory: 1GB, region: west }
        network: { default: { latency: 250us } }
        workload: { accounts: { count: 1K }, stages: [{ rate: 100/s, for: rest }] }
        faults: [ {{faults}} ]
        """);
}
