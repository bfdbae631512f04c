using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Writers;
using static Aurigraph.Runs.Tests.SmallNetwork;

namespace Aurigraph.Runs.Tests;

/// <summary>Each kind of cause is found in a run that has it, and its remedy makes that run better.</summary>
public sealed class RemedyTests
{
    private const string Hosts = "deployment={ hosts: [ { id: a, cores: 2, memory: 4GB, nic: 1Gbps } ], containers: [ "
        + "{ role: validator, count: 3, cores: 2, memory: 1GB }, { role: business, host: a, cores: 2, memory: 1GB } ] }";

    private const string Edges = "deployment.hosts=[{ id: edge-1, cores: 2, memory: 1GB }, { id: edge-2, cores: 2, memory: 1GB }]";
    private const string TwoGateways =
        "deployment.infrastructure=[{ name: haproxy, host: edge-1, cores: 0.02 }, { name: haproxy, host: edge-2, cores: 0.02 }]";

    private const string Checks = "workload.mix=[{ name: check, share: 100%, writes: 0, records: { reads: 1, size: 1KB } }]";
    private const string Cached = "workload.records.existing=100K";
    private const string FewRecords = "workload.records.existing=15K";
    private const string LostEdge = "faults=[{ at: 600ms, crash: edge-1 }]";
    private const string Wipe = "faults=[{ at: 1s, crash: dc, restartAfter: 200ms, disk: wiped }]";
    private const string Light = "workload.stages[0].rate=200/s";

    [Theory]
    [InlineData("disk-reads", "cache serves only", "workload.accounts.count=1M", "storage.cache=4MB", "costs.diskReadIops=1K/s")]
    [InlineData("disk-reads", "start with empty caches", Checks, Cached, "runtime.start=cold", "costs.diskReadIops=1K/s")]
    [InlineData("disk-reads", "cache serves only", Checks, FewRecords, "storage.cache=4MB", "costs.diskReadIops=1K/s")]
    [InlineData("disk-reads", "cache serves only", Checks, FewRecords, "deployment.containers[*].storage.cache=4MB",
        "costs.diskReadIops=1K/s")]
    [InlineData("disk-writes", "writes every transaction", "costs.diskBandwidth=300KB/s")]
    [InlineData("disk-writes", "host a", Hosts, "deployment.containers[0].host=a", "deployment.hosts[0].disk.bandwidth=1MB/s")]
    [InlineData("disk-writes", "The validator writes", Hosts, "deployment.containers[0].host=a",
        "deployment.containers[0].volume.bandwidth=300KB/s")]
    [InlineData("disk-full", "log keeps", "deployment.containers[0].disk.size=250MB", "workload.transactionSize=100KB",
        "workload.stages[0].rate=600/s", "consensus.retainedEntries=100K")]
    [InlineData("cores", "signatures", "deployment.containers[1].cores=0.1")]
    [InlineData("cores", "host a", Hosts, "costs.verifySignature=2ms")]
    [InlineData("thread", "single thread", "costs.serialPerTransaction=1ms")]
    [InlineData("apply", "1 transaction at a time", "costs.applyPerTransaction=1ms")]
    [InlineData("nic", "NIC", "network.nic=5Mbps")]
    [InlineData("nic", "host a", Hosts, "deployment.hosts[0].nic=5Mbps")]
    [InlineData("link", "link", "network.default.bandwidth=2Mbps")]
    [InlineData("window", "maxInFlight", "mempool.maxInFlight=5", "network.default.latency=5ms")]
    [InlineData("window", "on the way", "batching.window=4KB", "network.default.latency=5ms")]
    [InlineData("mempool", "only 10 of them", "mempool.maxTransactions=10")]
    [InlineData("memory", "alone exceed", "deployment.containers[0].memory=200MB")]
    [InlineData("memory", "faults take", "faults=[{ at: 1s, memory: business-1, take: 2GB, for: 100ms }]")]
    [InlineData("node-down", "No other node", "faults=[{ at: 600ms, crash: business-1 }]", "duration=15s", Light)]
    [InlineData("node-down", "cannot submit", "deployment.containers[1].count=2", "faults=[{ at: 600ms, crash: business-1 }]",
        "duration=15s", Light)]
    [InlineData("cut", "clients stayed", "deployment.containers[1].count=2", "faults=[{ at: 600ms, isolate: business-1, for: 1h }]",
        "duration=15s", Light)]
    [InlineData("cut", "clients stayed", "faults=[{ at: 600ms, isolate: business-1, for: 1h }]", "deployment.containers[1].count=2")]
    [InlineData("node-down", "load balancer needs", "faults=[{ at: 600ms, crash: business-1 }]")]
    [InlineData("gateway", "pass through it", Hosts, "workload.client.protocol=http", "workload.stages[0].rate=1K/s",
        "deployment.infrastructure=[{ name: haproxy, host: a, cores: 0.02 }]")]
    [InlineData("gateway", "spread evenly", Edges, "workload.client.protocol=http", "workload.stages[0].rate=2K/s", TwoGateways)]
    [InlineData("gateway-down", "no other gateway", Edges, "deployment.infrastructure=[{ name: haproxy, host: edge-1 }]", LostEdge)]
    [InlineData("gateway-down", "the gateway on edge-1", Edges, TwoGateways, LostEdge, "duration=15s", Light)]
    [InlineData("gateway-down", "need 5 s", Edges, TwoGateways, LostEdge, "workload.client.failover=true")]
    [InlineData("no-quorum", "2 of 3", "faults=[{ at: 600ms, crash: validator-1 }, { at: 600ms, crash: validator-2 }]", "duration=4s")]
    [InlineData("fault", "CPU at 1 %", "faults=[{ at: 600ms, slow: business-1, cpu: 0.01, for: 1h }]")]
    [InlineData("elections", "timeouts", "network.default.latency=100ms", "consensus.electionTimeout=100ms", "consensus.heartbeat=20ms",
        "warmup=2s", "duration=4s", Light)]
    [InlineData("warm-up", "first leader", "consensus.electionTimeout=5s", Light)]
    public void The_remedy_for_a_load_that_was_not_sustained_commits_clearly_more(string kind, string cause, params string[] changes)
    {
        (RunResult before, RunResult after) = BeforeAndAfter(kind, cause, changes);

        Assert.True(after.Throughput.CommittedTps > 1.2 * before.Throughput.CommittedTps,
            $"{before.Throughput.CommittedTps} TPS became {after.Throughput.CommittedTps} with {before.Diagnosis}");
    }

    [Theory]
    [InlineData("cores", "slim-container-1", "deployment.containers[2]={ role: slim, nodes: 2, cores: 0.01, memory: 1GB }")]
    [InlineData("snapshot", "consensus.snapshotRate", "deployment.containers[2]={ role: slim, cores: 2, memory: 1GB, follow: headers }",
        "duration=12s", Light, "consensus={ retainedEntries: 20, snapshotRate: 2MB }", "storage.dataSize=30MB", "batching.maxDelay=20ms",
        "faults=[{ at: 600ms, crash: slim-1, restartAfter: 3s }]")]
    [InlineData("fault", "CPU at 5 %", "costs.applyPerTransaction=1ms", "duration=6s", Light,
        "faults=[{ at: 600ms, slow: follower, cpu: 0.05, for: 1h }]")]
    [InlineData("cut", "cut off", "deployment.containers[2]={ role: slim, cores: 2, memory: 1GB }", "duration=6s", Light,
        "faults=[{ at: 600ms, isolate: slim-1, for: 1h }]")]
    [InlineData("publisher", "from validator-1", "deployment.containers[0].count=1", "workload.submitTo=validator",
        "deployment.containers[1]={ role: slim, count: 8, cores: 2, memory: 1GB }", "network.nic=20Mbps")]
    public void The_remedy_for_a_lag_shortens_it_and_the_warning_has_the_same_cause(string kind, string cause, params string[] changes)
    {
        (RunResult before, RunResult after) = BeforeAndAfter(kind, cause, changes);

        Assert.Contains(before.Warnings, w => w.Text.Contains(before.Diagnosis!.Cause, StringComparison.Ordinal));
        Assert.InRange(after.Nodes.Max(n => n.LagMs.P95)!.Value, 0, 0.8 * before.Nodes.Max(n => n.LagMs.P95)!.Value);
    }

    [Theory]
    [InlineData("checkpoints", "checkpoint of 7.9", "workload.accounts.count=330K", "storage={ state: memory, checkpointInterval: 3s }",
        "costs.diskBandwidth=10MB/s", "consensus.heartbeat=20ms", "duration=6s", Light)]
    [InlineData("pauses", "runtime.pauses", "runtime.pauses={ every: 1s, length: 130ms }", "consensus.heartbeat=20ms",
        "consensus.electionTimeout=400ms", "warmup=2s", "duration=4s", Light)]
    public void The_remedy_for_a_standstill_shortens_it(string kind, string cause, params string[] changes)
    {
        (RunResult before, RunResult after) = BeforeAndAfter(kind, cause, changes);

        Assert.InRange(after.Consensus.StandstillMs, 0, before.Consensus.StandstillMs / 2);
    }

    [Fact]
    public void A_finality_that_checkpoints_spoil_passes_with_the_remedy() => Assert.True(BeforeAndAfter("checkpoints", "Every 2 s",
        "workload.accounts.count=5M", "storage={ state: memory, checkpointInterval: 2s }", "costs.diskBandwidth=20MB/s", "duration=6s", Light,
        "thresholds=[finality.p95 < 50ms]").After.Thresholds[0].Passed);

    [Fact]
    public void A_restarted_node_reads_its_records_again_and_needs_no_larger_cache()
    {
        string[] warm = [Checks, Cached, "costs.diskReadIops=1K/s", "duration=6s", "deployment.containers[1].count=2"];

        RunResult restarted = Run([.. warm, "faults=[{ at: 600ms, crash: business-1, restartAfter: 100ms }]"]);

        Assert.Equal(1, Run(warm).Storage.CacheHitRatio);
        Assert.InRange(restarted.Storage.CacheHitRatio!.Value, 0.5, 0.95);
        Assert.Contains("A restart or a snapshot empties", restarted.Diagnosis!.Cause, StringComparison.Ordinal);
        Assert.DoesNotContain("storage.cache", string.Join(' ', restarted.Diagnosis.Remedy!.Overrides), StringComparison.Ordinal);
    }

    [Fact]
    public void A_finality_that_a_batch_delay_spoils_passes_with_the_remedy() => Assert.True(BeforeAndAfter(
        "batch-delay", "waits up to 100ms", "batching.maxDelay=100ms", "thresholds=[finality.p95 < 50ms]").After.Thresholds[0].Passed);

    [Theory]
    [InlineData("quorum-wiped", "quorum of disks", Wipe)]
    [InlineData("unsynced-writes", "not synced", "storage.sync=none",
        "faults=[{ at: 1s, crash: dc, restartAfter: 200ms, disk: unsynced }]")]
    public void The_remedy_for_lost_disks_restores_safety(string kind, string cause, params string[] changes)
    {
        (RunResult before, RunResult after) = BeforeAndAfter(kind, cause, changes);

        Assert.NotEmpty(before.Safety.Violations);
        Assert.Empty(after.Safety.Violations);
    }

    [Fact]
    public void Warning_verdict_terminal_page_and_summary_all_name_a_wiped_quorum()
    {
        LoadedScenario scenario = Read(Wipe);
        RunResult result = Run(Wipe);
        Report report = RunReport.Of(result, scenario.Experiment, "", new RunReportOptions { ReplayCommand = "aurigraph-sim run small.yaml" });
        JsonNode diagnosis = SummaryDocument.Build(result)["diagnosis"]!;

        Assert.Contains(scenario.Reading.Warnings, w => w.Code == "faults.quorum-wiped");
        Assert.Contains("wipes the disks of a quorum", Verdict.Of(result, scenario.Experiment).Sentence, StringComparison.Ordinal);
        Assert.Contains("  try         aurigraph-sim run small.yaml --set 'faults[0].disk=kept'", TerminalWriter.Lines(report));
        Assert.Contains("<b>Remedy:</b> Place the validators", HtmlWriter.Page(report), StringComparison.Ordinal);
        Assert.Equal(("quorum-wiped", "faults[0].disk=kept"), ((string?)diagnosis["kind"], (string?)diagnosis["overrides"]![0]));
    }

    [Theory]
    [InlineData(false, "faults=[{ at: 1s, crash: leader, restartAfter: 1s, disk: wiped }]")]
    [InlineData(false, "faults=[{ at: 1s, crash: validator-1, restartAfter: 1s, disk: wiped }, "
        + "{ at: 2400ms, crash: validator-2, restartAfter: 1s, disk: wiped }]")]
    [InlineData(true, "faults=[{ at: 1s, crash: leader, restartAfter: 1s, disk: wiped }, "
        + "{ at: 1500ms, crash: follower, restartAfter: 1s, disk: wiped }]")]
    public void Only_wipes_of_a_quorum_at_one_time_are_warned_of(bool isWarned, string faults) =>
        Assert.Equal(isWarned, Read(faults).Reading.Warnings.Any(w => w.Code == "faults.quorum-wiped"));

    [Theory]
    [InlineData("lost == 0", true)]
    [InlineData("finality.p95 < 200ms", false)]
    public void A_long_batch_delay_is_no_mistake_if_a_limit_on_finality_allows_it(string threshold, bool isWarned) => Assert.Equal(isWarned,
        Run("batching.maxDelay=50ms", $"thresholds=[{threshold}]").Warnings.Any(w => w.Code.StartsWith("batching.", StringComparison.Ordinal)));

    [Fact]
    public void No_range_of_finality_starts_below_the_share_of_the_batch_timer()
    {
        RunResult result = Run("batching.maxDelay=50ms", "deployment.containers[1].cores=1", "costs.verifySignature=380us");

        Assert.InRange(result.ModelIntervals.Single(i => i.Figure == "p50").Low, 25, result.Finality.P50!.Value);
        Assert.InRange(result.ModelIntervals.Single(i => i.Figure == "p95").Low, 47.5, result.Finality.P95!.Value);
    }

    [Fact]
    public void Cores_that_contracts_help_to_fill_get_more_cores_with_their_threads()
    {
        Diagnosis found = Run("workload.mix=[{ name: call, share: 100%, cpu: 250us }]", "costs.verifySignature=160us",
            "crypto.verify=ingress", "workload.client.protocol=grpc", "workload.stages[0].rate=3800/s").Diagnosis!;

        Assert.StartsWith("The cores of business", found.Cause, StringComparison.Ordinal);
        Assert.Equal(["node.applyParallelism=2", "deployment.containers[1].cores=4"], found.Remedy.Overrides);
    }

    [Fact]
    public void A_hot_record_is_not_called_an_account() => Assert.Contains("changes one record", Run(
        "workload.mix=[{ name: update, share: 100%, writes: 0, cpu: 2ms, records: { changes: 1, size: 100B } }]",
        "workload.accounts.skew={ zipf: 2 }", "node.applyParallelism=2").Diagnosis!.Cause, StringComparison.Ordinal);

    [Fact]
    public void A_new_validator_that_still_waits_for_its_state_is_named_in_the_verdict()
    {
        string[] joining =
        [
            "deployment.containers[0].count=4", "faults=[{ at: 2s, join: validator-4 }]", "duration=4s", Light,
            "consensus={ retainedEntries: 20, snapshotRate: 1MB }", "storage.dataSize=100MB",
        ];

        Assert.Contains("validator-4 did not catch up: it was still waiting for a snapshot", VerdictOf(Run(joining), joining),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_healthy_run_has_no_diagnosis() => Assert.Null(Run().Diagnosis);

    private static (RunResult Before, RunResult After) BeforeAndAfter(string kind, string cause, params string[] changes)
    {
        RunResult before = Run(changes);
        Assert.True(before.Diagnosis?.Kind == kind, $"{Verdict.Of(before, Read(changes).Experiment).Sentence} {before.Diagnosis}");
        Assert.Contains(cause, before.Diagnosis.Cause, StringComparison.Ordinal);
        Assert.NotEmpty(before.Diagnosis.Remedy.Overrides);
        return (before, Run([.. changes, .. before.Diagnosis.Remedy.Overrides]));
    }
}
