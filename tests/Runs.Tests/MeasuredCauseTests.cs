using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports;
using Aurigraph.Reports.Writers;
using static Aurigraph.Runs.Tests.SmallNetwork;

namespace Aurigraph.Runs.Tests;

/// <summary>A run has one planted cause. The profile must find it, and the remedy must help.</summary>
public sealed class MeasuredCauseTests
{
    private const string Light = "workload.stages[0].rate=500/s";

    [Theory]
    [InlineData("finality.p99 < 20ms", "checkpoints", "checkpoint of 96", "duration=7s", Light, "workload.accounts.count=4M",
        "storage={ state: memory, checkpointInterval: 3s }", "costs.diskBandwidth=100MB/s")]
    [InlineData("finality.p95 < 100ms", "nic", "`scan` has 8", "duration=6s", Light, "network.nic=1Gbps",
        "workload.mix=[{ name: pay, share: 99.8% }, { name: scan, share: 0.2%, size: 8MB }]")]
    [InlineData("kinds.pay.finality.p95 < 50ms", "apply", "`settle` needs 200 ms", "duration=6s", Light,
        "workload.mix=[{ name: pay, share: 99.8% }, { name: settle, share: 0.2%, cpu: 200ms }]")]
    [InlineData("queries.latency.p95 < 50ms", "batch-delay", "executes batches", "duration=4s", "drain=2s", Light,
        "batching.maxDelay=1s", "workload.mix=[{ name: call, share: 100%, cpu: 500us }]", "workload.queries.perTransaction=1")]
    [InlineData("finality.p50 < 30ms", "latency", "between nodes", "warmup=1s", "network.default.latency=15ms")]
    [InlineData("finality.p50 < 30ms", "latency", "between client and node", "workload.client.latency=40ms")]
    [InlineData("finality.mean < 20ms", "disk-writes", "syncs", "warmup=1s", "costs.diskSyncLatency=20ms")]
    [InlineData("finality.p95 < 20ms", "timer", "append timer", "consensus.appendDelay=40ms")]
    [InlineData("finality.p99 < 20ms", "pauses", "runtime.pauses", "runtime.pauses={ every: 1s, length: 60ms }")]
    [InlineData("finality.p95 < 30ms", "cores", "checking signatures", "costs.verifySignature=500us",
        "workload.arrival={ burst: { factor: 5, on: 100ms, off: 900ms } }")]
    public void A_missed_limit_on_time_has_the_cause_that_was_planted(string limit, string kind, string words, params string[] changes)
    {
        string[] scenario = [.. changes, $"thresholds=[{limit}]"];

        RunResult before = Run(scenario);

        Assert.True(string.Equals(kind, before.Diagnosis?.Kind, StringComparison.Ordinal), $"{before.Diagnosis}");
        Assert.Contains(words, before.Diagnosis!.Cause, StringComparison.Ordinal);
        Assert.DoesNotContain("unknown", VerdictOf(before, scenario), StringComparison.Ordinal);
        RunResult after = Run([.. scenario, .. before.Diagnosis.Remedy.Overrides]);
        Assert.InRange(after.Thresholds[0].Actual!.Value, 0, 0.8 * before.Thresholds[0].Actual!.Value);
    }

    [Theory]
    [InlineData("the requests of clients", "workload.client.protocol=http", "costs.httpPerTransaction=2ms")]
    [InlineData("compression", "network.compression.codec=snappy", "costs.compressPerByte=1us")]
    [InlineData("messages between nodes", "costs.messagePerByte=1us")]
    public void A_full_resource_is_named_with_the_work_that_fills_it(string work, params string[] changes)
    {
        RunResult before = Run(changes);

        Assert.Contains($"of the busy time goes to {work}", before.Diagnosis!.Cause, StringComparison.Ordinal);
        Assert.True(Run([.. changes, .. before.Diagnosis.Remedy.Overrides]).Throughput.CommittedTps > 1.2 * before.Throughput.CommittedTps);
    }

    [Fact]
    public void The_waits_add_up_to_the_finality_and_the_uses_to_the_cpu_time()
    {
        RunResult result = Run("costs.verifySignature=500us", "workload.arrival=constant");

        Assert.Equal(result.Finality.Mean!.Value, result.Profile.Transactions.Between(0, 1).Sum(part => part.Ms), 0.001);
        Assert.Equal(1, result.Profile.Transactions.Median.Sum(part => part.Ms) / result.Finality.P50!.Value, 0.1);
        // 2,000 checks a second take one of the two cores.
        Assert.Equal(0.5, result.Profile.UseOf(result.Bottleneck)!.ShareOf(WorkKind.Signatures) * result.Bottleneck.Utilisation, 0.02);
    }

    [Fact]
    public void The_page_draws_the_uses_and_the_waits()
    {
        string page = HtmlWriter.Page(RunReport.Of(Run("costs.verifySignature=500us"), Read().Experiment, "", RunReportOptions.Default));

        Assert.Contains("The largest use of the cores of business-container-1 is checking signatures", page, StringComparison.Ordinal);
        Assert.Contains(">batching: the batch timer</text>", page, StringComparison.Ordinal);
    }
}
