namespace Aurigraph.Scenarios.Tests;

public sealed class ScenarioWarningsTests
{
    private const string Quiet = """
        schema: aurigraph.sim/1
        name: quiet
        deployment:
          containers:
            - { role: validator, count: 3, cores: 4, memory: 1GB, region: here }
            - { role: business, cores: 4, memory: 1GB, region: here }
        consensus: { electionTimeout: 120ms, heartbeat: 40ms }
        costs: free
        batching: { maxTransactions: 5 }
        workload: { stages: [ { rate: 1K/s, for: rest } ] }

        """;

    [Fact]
    public void A_sound_scenario_causes_no_warning() => Assert.Empty(Warnings(Quiet));

    [Theory]
    [InlineData("consensus.timeout-within-round-trip", "network.default.latency=60ms")]
    [InlineData("consensus.heartbeat-within-latency", "network.default.latency=40ms", "consensus.heartbeat=90ms")]
    [InlineData("consensus.one-lost-heartbeat", "consensus.heartbeat=60ms")]
    [InlineData("consensus.timeout-within-retransmission", "network={ default: { latency: 15ms, loss: 0.01 } }",
        "consensus.heartbeat=40ms")]
    [InlineData("consensus.narrow-timeout-range", "consensus.electionTimeout={ min: 120ms, max: 121ms }", "network.default.latency=1ms")]
    [InlineData("consensus.timeout-within-disk-sync", "costs.diskSyncLatency=60ms")]
    [InlineData("storage.not-durable", "storage.sync=none")]
    [InlineData("host.service-not-reserved", "deployment.hosts=[ { id: h1, cores: 16, memory: 8GB } ]", "deployment.containers[0].host=h1",
        "live.redis.at=127.0.0.1:6379")]
    [InlineData("host.unused", "deployment.hosts=[ { id: h1, cores: 16, memory: 8GB } ]")]
    [InlineData("host.cores-over-commit", "deployment.hosts=[ { id: h1, cores: 8, memory: 8GB } ]", "deployment.containers[0].host=h1")]
    [InlineData("host.cores-over-commit", "deployment.hosts=[ { id: h1, cores: 12, memory: 8GB } ]", "deployment.containers[0].host=h1",
        "deployment.infrastructure=[ { name: redis, host: h1, cores: 0.5 } ]")]
    [InlineData("host.memory-over-commit", "deployment.hosts=[ { id: h1, cores: 16, memory: 2GB } ]", "deployment.containers[0].host=h1")]
    [InlineData("host.memory-does-not-fit", "deployment.hosts=[ { id: h1, cores: 16, memory: 1GB } ]", "deployment.containers[0].host=h1")]
    [InlineData("host.quota-stall-near-timeout", "deployment.hosts=[ { id: h1, cores: 64, memory: 8GB } ]",
        "deployment.containers[0].host=h1", "deployment.containers[0].cpuLimit=quota")]
    [InlineData("host.quota-stall-near-timeout", "deployment.containers[0].cores=0.25", "deployment.quotaPeriod=200ms")]
    [InlineData("runtime.pause-exceeds-timeout", "runtime.pauses={ every: 2s, length: 130ms }")]
    [InlineData("runtime.pause-near-timeout", "runtime.pauses={ every: 2s, length: { distribution: uniform, min: 80ms, max: 100ms } }")]
    [InlineData("memory.does-not-fit", "deployment.containers[0].memory=100MB")]
    [InlineData("memory.little-left", "deployment.containers[1].memory=500MB")]
    [InlineData("network.region-without-links", "network=wan-3-regions")]
    [InlineData("observers.fan-out-without-tree", "observers.fanOut=4")]
    [InlineData("workload.no-load", "workload.stages[0].rate=0/s")]
    [InlineData("workload.stage-not-reached", "workload.stages[0].for=40s", "workload.stages[1]={ rate: 1K/s, for: rest }")]
    [InlineData("queries.long-calls", "workload.queries.perTransaction=1",
        "workload.mix=[{ name: pay, share: 99.99% }, { name: netting, share: 0.01%, cpu: 400ms }]")]
    [InlineData("batching.never-fills", "batching={ maxDelay: 100ms, maxTransactions: 1K }")]
    [InlineData("batching.exceeds-mempool", "mempool.maxTransactions=4")]
    [InlineData("batching.window-below-batch", "batching.window=1KB")]
    [InlineData("consensus.batch-exceeds-uncommitted", "consensus.maxUncommittedBytes=1KB")]
    [InlineData("crypto.more-than-cores", "costs.verifySignature=5ms")]
    [InlineData("crypto.more-than-validator-cores", "costs.verifySignature=5ms", "crypto.verify=every-validator")]
    [InlineData("node.apply-below-load", "costs.applyPerTransaction=2ms")]
    [InlineData("node.apply-below-load", "costs.diskReadLatency=20ms")]
    [InlineData("storage.disk-below-load", "costs.diskBandwidth=1MB/s")]
    [InlineData("storage.merging-below-load", "costs.storeMergePerByte=1ms")]
    [InlineData("faults.after-load", "faults=[ { at: 36s, crash: leader } ]")]
    [InlineData("faults.overlap", "faults=[ { from: 1s, every: 1s, crash: leader, restartAfter: 2s } ]")]
    [InlineData("faults.no-effect", "faults=[ { at: 1s, crash: validator-1, restartAfter: 1s, disk: restored } ]")]
    [InlineData("faults.nothing-to-upgrade", "faults=[ { at: 1s, crash: validator-1, restartAfter: 1s, upgrade: true } ]")]
    [InlineData("faults.no-restart", "faults=[ { from: 1s, every: 1s, crash: validator-1 } ]")]
    [InlineData("faults.restart-of-running", "faults=[ { at: 1s, restart: validator-1 } ]")]
    [InlineData("faults.no-quorum", "faults=[ { at: 1s, crash: validator-1 }, { at: 2s, crash: validator-container-2 } ]")]
    public void A_questionable_setting_causes_its_warning(string code, params string[] overrides)
    {
        IReadOnlyList<ScenarioWarning> warnings = Warnings(Quiet, overrides);
        Assert.Contains(code, warnings.Select(w => w.Code));
        Assert.All(warnings, w => Assert.EndsWith(".", w.Text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("faults=[ { at: 1s, crash: validator-1 }, { at: 2s, restart: validator-container-1 } ]")]
    [InlineData("deployment.hosts=[ { id: h1, cores: 12, memory: 8GB } ]", "deployment.containers[0].host=h1")]
    [InlineData("deployment.hosts=[ { id: h1, cores: 14, memory: 8GB } ]", "deployment.containers[0].host=h1",
        "deployment.containers[0].cpuLimit=quota", "deployment.quotaPeriod=20ms")]
    [InlineData("live.redis.at=127.0.0.1:6379")]
    [InlineData("live.redis.at=127.0.0.1:6379", "deployment.hosts=[ { id: h1, cores: 16, memory: 8GB } ]",
        "deployment.containers[0].host=h1", "deployment.infrastructure=[ { name: own-redis, host: h1, cores: 1, memory: 1GB } ]")]
    [InlineData("deployment.hosts=[ { id: h1, cores: 16, memory: 8GB } ]", "deployment.containers[0].host=h1",
        "live.redis.at=127.0.0.1:6379", "deployment.infrastructure=[ { name: redis, host: h1, cores: 0.5 } ]")]
    [InlineData("runtime.pauses={ every: 2s, length: 20ms }")]
    [InlineData("batching.maxTransactions=1K")]
    [InlineData("batching={}")]
    [InlineData("batching={ maxDelay: 100ms, maxTransactions: 150 }")]
    [InlineData("faults=[ { at: 1s, crash: leader }, { at: 2s, restart: validator-1 } ]")]
    [InlineData("faults=[ { at: 1s, crash: validator-1, restartAfter: 1s }, { at: 2s, crash: validator-2 } ]")]
    public void A_similar_but_sound_setting_causes_no_warning(params string[] changes) => Assert.Empty(Warnings(Quiet, changes));

    [Fact]
    public void A_long_delay_that_the_policy_ignores_is_reported_only_as_ignored() => Assert.Equal(ScenarioWarning.NoEffect,
        Assert.Single(Warnings(Quiet, "batching={ maxDelay: 100ms, maxTransactions: 1K, policy: waiting }")).Code);

    [Theory]
    [InlineData("observers={ dissemination: tree, fanOut: 4 }")]
    [InlineData("observers={ dissemination: direct, fanOut: 8 }")]
    public void A_fan_out_is_fine_in_a_tree_or_at_its_default(string setting) => Assert.Empty(Warnings(Quiet, [setting]));

    [Theory]
    [InlineData("validator", "30")]
    [InlineData("leader", "90")]
    public void The_leader_admits_the_whole_load_if_clients_submit_to_it(string target, string admitted) => Assert.StartsWith(
        $"A node admits at most {admitted} transactions per second",
        Warnings(Quiet, $"workload.submitTo={target}", "workload.stages[0].rate=90/s", "batching={ maxDelay: 2s, maxTransactions: 1K }")
            .Single(warning => warning.Code == "batching.never-fills").Text);

    [Fact]
    public void The_timeout_is_compared_with_the_most_distant_validators()
    {
        string far = Quiet.Replace("count: 3", "count: 2", StringComparison.Ordinal)
            .Replace("    - { role: business", "    - { role: validator, cores: 4, memory: 1GB, region: far }\n    - { role: business",
                StringComparison.Ordinal)
            + "network: { links: [ { from: here, to: far, latency: 70ms }, { from: here, to: here, latency: 1ms } ] }\n";
        ScenarioWarning warning = Assert.Single(Warnings(far));
        Assert.Equal("consensus.timeout-within-round-trip", warning.Code);
        Assert.Contains("between validator-1 and validator-3", warning.Text, StringComparison.Ordinal);
    }

    private static IReadOnlyList<ScenarioWarning> Warnings(string text, params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(text, "quiet.yaml", overrides);
        Assert.Empty(reading.Errors);
        return reading.Warnings;
    }
}
