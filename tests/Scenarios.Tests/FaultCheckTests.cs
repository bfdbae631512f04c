namespace Aurigraph.Scenarios.Tests;

/// <summary>The targets of faults, and the limits on what repeats.</summary>
public sealed class FaultCheckTests
{
    private const string Network = """
        schema: aurigraph.sim/1
        name: faults
        warmup: 1s
        duration: 1h
        drain: 1s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB, region: east }
            - { role: business, cores: 2, memory: 1GB, region: west }
            - { role: slim, cores: 2, memory: 1GB, region: validator-container-1 }
        workload: { stages: [ { rate: 100/s, for: rest } ] }

        """;

    [Theory]
    [InlineData("faults=[{ at: 1s, restart: follower }]", "a follower is never down")]
    [InlineData("faults=[{ at: 1s, join: follower }]", "`follower` is not a validator")]
    [InlineData("faults=[{ at: 1s, crash: followers }]", "write `follower`, once for each")]
    [InlineData("faults=[{ at: 1s, partition: [[follower, follower], [follower]], for: 1s }]", "needs 3 followers")]
    [InlineData("faults=[{ at: 1s, reset: { from: leader, to: leader } }]", "connects a node to itself")]
    [InlineData("faults=[{ at: 1s, reset: { from: west, to: business-1 } }]", "no network between them")]
    [InlineData("faults=[{ at: 1s, reset: { from: west, to: validator-container-1 } }]", "is a region and also a container")]
    [InlineData("faults=[{ from: 1s, every: 1us, isolate: validator-1, for: 1us }]", "3,601,000,000 times; the limit for all faults")]
    [InlineData("faults=[{ from: 2s, every: 500us, pause: leader, for: 1us }, { from: 2s, every: 1ms, pause: west, for: 1us }]",
        "7,200,000 times, and all faults 10,800,000")]
    [InlineData("consensus.heartbeat=1us", "3,602,000,000 heartbeats; the limit is 1,000,000,000")]
    [InlineData("workload.operations={ model: register, think: 1us, timeout: 1us }", "9,000,000,000 operations; the limit")]
    public void What_cannot_run_is_refused_with_its_cause(string setting, string told) =>
        Assert.Contains(told, Assert.Single(Read(setting).Errors).ToString(), StringComparison.Ordinal);

    [Fact]
    public void A_fault_may_fire_as_often_as_the_limit_allows() =>
        Assert.Empty(Read("faults=[{ from: 1s, every: 1us, until: 11s, isolate: validator-1, for: 1us }]").Errors);

    [Fact]
    public void The_resolved_text_keeps_followers_and_regions()
    {
        ScenarioReading first = Read("faults=[{ at: 1s, crash: follower }, { at: 2s, reset: { from: follower, to: west } }]");

        Assert.Contains("crash: follower", first.ResolvedYaml, StringComparison.Ordinal);
        Assert.Equal(first.Experiment!.Faults, ScenarioReader.ReadText(first.ResolvedYaml!, "again.yaml").Experiment!.Faults);
    }

    [Theory]
    [InlineData("{ at: 1s, crash: follower }", false)]
    [InlineData("{ at: 1s, crash: follower }, { at: 2s, crash: follower }", true)]
    public void Followers_that_stay_down_count_against_the_quorum(string faults, bool warns) =>
        Assert.Equal(warns, Read($"faults=[{faults}]").Warnings.Any(w => w.Code == "faults.no-quorum"));

    private static ScenarioReading Read(string setting) => ScenarioReader.ReadText(Network, "faults.yaml", [setting]);
}
