using Aurigraph.Consensus;

namespace Aurigraph.Scenarios.Tests;

public sealed class ElectionTimersTests
{
    private const string Continents = "network=wan-3-regions";

    private const string Three = """
        schema: aurigraph.sim/1
        name: three
        deployment:
          containers:
            - { role: validator, cores: 4, memory: 1GB, region: eu-central }
            - { role: validator, cores: 4, memory: 1GB, region: us-east }
            - { role: validator, cores: 4, memory: 1GB, region: ap-northeast }
            - { role: business, cores: 4, memory: 1GB, region: eu-central }
        workload: { stages: [ { rate: 100/s, for: rest } ] }

        """;

    [Theory]
    [InlineData(120, 40)]
    [InlineData(120, 40, "costs.diskSyncLatency=10ms", "network.default.latency=2ms")]
    [InlineData(1_000, 100, Continents)]
    [InlineData(1_000, 100, "network=wan-5-regions")]
    [InlineData(500, 50, Continents, "deployment.containers[2].region=us-east")]
    [InlineData(1_000, 100, "network.links=[{ from: validator-2, to: validator-3, latency: 100ms }]")]
    [InlineData(250, 40, "network.default={ latency: 15ms, loss: 0.01 }")]
    [InlineData(250, 40, "costs.diskSyncLatency=60ms")]
    [InlineData(250, 40, "deployment.hosts=[{ id: h, cores: 4, memory: 8GB, disk: { syncLatency: 60ms } }]",
        "deployment.containers[1].host=h")]
    [InlineData(500, 50, "runtime.pauses={ every: 2s, length: 300ms }")]
    [InlineData(250, 40, "deployment.containers[0].cores=0.25", "deployment.quotaPeriod=200ms")]
    [InlineData(1_000, 300, "consensus.heartbeat=300ms")]
    [InlineData(500, 50, "consensus.heartbeatJitter=200ms")]
    [InlineData(2_000, 40, "consensus.electionTimeout=2s")]
    [InlineData(30, 10, "consensus.electionTimeout=30ms", "network=ideal")]
    [InlineData(120, 40, "consensus.leaseReads=true")]
    public void Open_timers_outlast_the_delays_of_the_validators(double timeoutMs, double heartbeatMs, params string[] changes)
    {
        ScenarioReading reading = Read(Three, changes);

        Assert.Equal((timeoutMs, heartbeatMs), TimersOf(reading));
        Assert.DoesNotContain(reading.Warnings, warning => warning.IsAboutTimers);
    }

    [Fact]
    public void Stated_timers_are_obeyed_with_a_warning_even_if_only_the_loss_of_a_validator_would_show_the_harm()
    {
        // Every validator is within 154 ms of another, but Frankfurt and Tokyo are 230 ms apart.
        ScenarioReading reading = Read(Three, Continents, "consensus={ electionTimeout: 200ms, heartbeat: 30ms }");

        Assert.Equal((200, 30), TimersOf(reading));
        Assert.Contains(reading.Warnings, warning => warning.Code == "consensus.timeout-within-round-trip");
    }

    [Fact]
    public void The_timers_of_a_resolved_scenario_follow_later_changes()
    {
        Assert.Equal((1_000, 100), TimersOf(Read(Read(Three).ResolvedYaml, Continents)));
        Assert.Equal((120, 40), TimersOf(Read(Read(Three, Continents).ResolvedYaml, "network=lan-10g")));
    }

    [Fact]
    public void With_leases_a_longer_timeout_must_be_stated()
    {
        string[] leases = [Continents, "consensus.leaseReads=true"];

        ScenarioError error = Assert.Single(Read(Three, leases).Errors);

        Assert.Equal("consensus.electionTimeout", error.Path);
        Assert.Contains("write `electionTimeout: 1s`, or `electionTimeout: 120ms` if", error.Message, StringComparison.Ordinal);
        Assert.Equal((120, 40), TimersOf(Read(Three, [.. leases, "consensus.electionTimeout=120ms"])));
    }

    [Theory]
    [InlineData("consensus.electionTimeout", "consensus.electionTimeout=1ms")]
    [InlineData("consensus.heartbeat", "consensus.heartbeat=2h")]
    [InlineData("consensus.heartbeatJitter", "consensus={ electionTimeout: 100ms, heartbeatJitter: 100ms }")]
    public void A_stated_timer_that_no_other_fits_is_refused(string key, string change) =>
        Assert.Equal(key, Assert.Single(Read(Three, change).Errors).Path);

    private static ScenarioReading Read(string text, params string[] changes) => ScenarioReader.ReadText(text, "three.yaml", changes);

    private static (double TimeoutMs, double HeartbeatMs) TimersOf(ScenarioReading reading)
    {
        Assert.Empty(reading.Errors);
        ConsensusSettings timers = reading.Experiment!.Consensus;
        return (timers.ElectionTimeoutMin.Milliseconds, timers.Heartbeat.Milliseconds);
    }
}
