using Aurigraph.Scenarios;

namespace Aurigraph.Fuzzing.Tests;

/// <summary>Commits resume soon after a quorum is back, and a run in which they do not is a finding.</summary>
public sealed class ResumptionTests
{
    private const string Text = """
        schema: aurigraph.sim/1
        name: resumption
        warmup: 1s
        duration: 30s
        drain: 200s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 1s, heartbeat: 100ms }
        batching: { window: 100KB, maxDelay: 50ms }
        storage: { state: memory, dataSize: 1MB }
        workload: { accounts: { count: 1K }, stages: [ { rate: 200/s, for: rest } ] }
        safety: { liveness: on }
        """;

    [Theory]
    [InlineData("leader")]
    [InlineData("parallel")]
    public void Commits_resume_although_a_validator_of_the_quorum_got_the_last_batches_in_a_snapshot(string dissemination) =>
        AssertResumesQuickly(
            $"consensus.dissemination={dissemination}", "consensus.retainedEntries=10",
            "faults=[{ at: 3s, transfer: validator-1 }, { at: 5s, crash: validator-3, restartAfter: 10s }, " +
            "{ at: 9s, partition: [[validator-2], [business-1]], for: 6s }, { at: 14s, crash: validator-2 }]");

    [Theory]
    [InlineData("crash: validator-3, restartAfter: 10s")]
    [InlineData("crash: validator-3, restartAfter: 90s")]
    [InlineData("pause: validator-3, for: 60s")]
    [InlineData("isolate: business-1, for: 60s")]
    public void Commits_resume_without_a_dead_validator_however_long_the_outage_was(string outage) =>
        AssertResumesQuickly($"faults=[{{ at: 5s, crash: validator-2 }}, {{ at: 5s, {outage} }}]");

    [Theory]
    [InlineData("leader")]
    [InlineData("parallel")]
    public void Commits_go_on_with_a_quorum_of_the_validators_that_have_not_left(string dissemination) => AssertResumesQuickly(
        $"consensus.dissemination={dissemination}", "deployment.containers[0].count=4",
        "faults=[{ at: 3s, leave: validator-4 }, { at: 8s, crash: validator-3 }]");

    [Theory]
    [InlineData("validator-1")]
    [InlineData("validator-2")]
    [InlineData("validator-3")]
    public void A_validator_that_leaves_runs_until_the_others_know_that_they_have_a_quorum_without_it(string leaver) =>
        AssertResumesQuickly(
            "deployment.containers[0].count=4", "network.messageBatching.maxDelay=2ms",
            $"faults=[{{ at: 3s, crash: validator-4 }}, {{ at: 8s, leave: {leaver} }}]");

    [Fact]
    public void Entries_that_were_committed_with_a_validator_that_has_left_are_not_reported_as_lost() => Assert.Null(Run(
        "deployment.containers[0].count=5", "workload.stages=[{ rate: 200/s, for: 7s }, { rate: 0/s, for: rest }]", "safety.liveness=off",
        "faults=[{ at: 3s, crash: validator-4 }, { at: 3s, crash: validator-5 }, { at: 12s, leave: validator-3 }]").Finding);

    [Fact]
    public void Time_without_a_quorum_is_no_wait()
    {
        SeedRun run = Run("faults=[{ at: 5s, crash: validator-2 }, { at: 5s, crash: validator-3 }]");

        Assert.Equal("liveness", run.Finding?.Property);
        Assert.InRange(run.LongestWait, 0, 2);
    }

    [Theory]
    [InlineData("batching.maxDelay=20s")]
    [InlineData("costs.applyPerTransaction=1s")]
    [InlineData("faults=[{ at: 1s, stall: validator-2, for: 20s }, { at: 1s, stall: validator-3, for: 20s }]")]
    public void Waiting_for_a_timer_or_for_slow_hardware_is_no_finding(string cause) => AssertResumesQuickly(
        "consensus.electionTimeout=50ms", "consensus.heartbeat=10ms", "duration=4s", "workload.stages[0].rate=2/s", cause);

    [Fact]
    public void Sending_a_long_log_to_the_followers_of_a_new_leader_is_no_finding() => Assert.Null(Run(
        "consensus={ electionTimeout: 300ms, heartbeat: 75ms, preVote: false, maxInflightAppends: 1, maxAppendEntries: 1 }",
        "batching={ maxTransactions: 1, window: 10MB }", "network.default.latency=15ms", "duration=3s",
        "faults=[{ at: 1s, isolate: follower, for: 3s }]").Finding);

    [Fact]
    public void A_connected_quorum_that_elects_nobody_is_a_finding() => Assert.Equal(
        "resumption", Run("network.default.latency=3s", "consensus.preVote=false", "drain=60s").Finding?.Property);

    private static void AssertResumesQuickly(params string[] overrides)
    {
        SeedRun run = Run(overrides);

        Assert.Null(run.Finding);
        Assert.InRange(run.LongestWait, 0, Resumptions.QuickWait);
    }

    private static SeedRun Run(params string[] overrides) =>
        SeedRun.Execute(1, ScenarioReader.ReadText(Text, "resumption.yaml", overrides), CancellationToken.None);
}
