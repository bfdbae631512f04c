using Aurigraph.Measurement;
using Aurigraph.Reports.Judgement;
using static Aurigraph.Runs.Tests.SmallNetwork;

namespace Aurigraph.Runs.Tests;

public sealed class RetryTests
{
    [Fact]
    public void Finality_counts_from_the_first_attempt_and_the_verdict_counts_each_transaction_once()
    {
        string[] outage =
        [
            "duration=12s", "deployment.containers[1].count=2", "workload.stages[0].rate=200/s", "workload.arrival=constant",
            "workload.retry={ after: 1s, max: 10 }", "faults=[{ at: 3s, crash: business-1, restartAfter: 5s }]",
            "thresholds=[finality.p95 < 500ms]",
        ];

        RunResult result = Run(outage);

        Assert.InRange(result.Finality.P95!.Value, 3_900, 4_300);
        Assert.InRange(result.Throughput.FirstAttemptTps, 199, 201);
        Assert.InRange(result.Throughput.Retries, 1_490, 1_510);
        Assert.Equal(result.Throughput.FirstAttemptTps + (result.Throughput.Retries / 12.0), result.Throughput.OfferedTps, 0.01);
        Assert.Contains("sustained 200 TPS", VerdictOf(result, outage), StringComparison.Ordinal);
        Assert.Null(Shortfall.Of(result));
        Assert.Contains("waiting for a retry", result.Diagnosis!.Cause, StringComparison.Ordinal);
        Assert.True(Run([.. outage, .. result.Diagnosis.Remedy.Overrides]).Thresholds[0].Passed);
    }

    [Fact]
    public void Commits_for_which_no_client_waits_do_not_sustain_a_load()
    {
        string[] impatient =
            ["workload.stages[0].rate=200/s", "network.default.latency=20ms", "workload.retry={ after: 10ms, max: 2, timeout: 30ms }"];

        RunResult result = Run(impatient);

        Assert.True(result.Throughput.CommittedTps > 2 * result.Throughput.FirstAttemptTps);
        Assert.Contains("did not sustain", VerdictOf(result, impatient), StringComparison.Ordinal);
        Assert.NotNull(Shortfall.Of(result));
    }
}
