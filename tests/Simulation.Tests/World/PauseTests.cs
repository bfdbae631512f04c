using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Effects of process pauses on a network.</summary>
public sealed class PauseTests
{
    [Fact]
    public void Pauses_longer_than_the_election_timeout_cause_elections_and_lose_nothing()
    {
        RunResult quiet = Paused("none");
        Assert.Equal(0, quiet.Consensus.Elections);
        RunResult paused = Paused("{ every: { distribution: exponential, mean: 3s }, length: 300ms }");
        Assert.InRange(paused.Consensus.Elections, 2, 60);
        Assert.Equal(0, paused.Throughput.Lost);
        Assert.Equal(paused.Throughput.Submitted, paused.Throughput.Final);
        Assert.True(paused.Finality.P99 > 2 * quiet.Finality.P99);
    }

    [Fact]
    public void The_default_timeout_outlasts_long_pauses() =>
        Assert.Equal(0, Paused("{ every: 3s, length: 300ms }", timeout: "auto").Consensus.Elections);

    [Fact]
    public void Short_pauses_cause_no_elections()
    {
        RunResult paused = Paused("{ every: { distribution: exponential, mean: 1s }, length: 40ms }");
        Assert.Equal(0, paused.Consensus.Elections);
        Assert.True(paused.Finality.P99 > 40);
    }

    [Fact]
    public void Throttling_as_long_as_the_election_timeout_causes_elections()
    {
        Assert.Equal(0, Bounded(8).Consensus.Elections);
        RunResult stalled = Bounded(1);
        Assert.True(stalled.Consensus.Elections > 0);
        Assert.Equal(0, stalled.Throughput.Lost);
        Assert.True(stalled.Containers.Where(c => c.Id.StartsWith("validator", StringComparison.Ordinal)).All(c => c.ThrottledMs > 0));
    }

    private static RunResult Paused(string pauses, string timeout = "120ms") => Given.Result($$"""
        warmup: 1s
        duration: 20s
        drain: 10s
        deployment:
          containers:
            - { role: validator, count: 5, nodes: 1, cores: 4, memory: 4GB }
            - { role: business, count: 1, nodes: 1, cores: 4, memory: 4GB }
        network: lan-10g
        consensus: { electionTimeout: {{timeout}} }
        runtime: { pauses: {{pauses}} }
        workload: { stages: [ { rate: 2K/s, for: rest } ] }
        """);

    /// <summary>Busy validators that check every signature, under a quota period of three election timeouts.</summary>
    private static RunResult Bounded(int cores) => Given.Result($$"""
        warmup: 1s
        duration: 4s
        drain: 10s
        deployment:
          hosts: [ { id: h1, cores: 32, memory: 64GB } ]
          quotaPeriod: 400ms
          containers:
            - { role: validator, count: 3, nodes: 1, cores: {{cores}}, memory: 4GB, host: h1, cpuLimit: quota }
            - { role: business, count: 1, nodes: 1, cores: 4, memory: 4GB }
        network: lan-10g
        consensus: { electionTimeout: 120ms }
        crypto: { verify: every-validator }
        workload: { stages: [ { rate: 30K/s, for: rest } ] }
        """);
}
