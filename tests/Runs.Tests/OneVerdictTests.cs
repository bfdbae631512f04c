using Aurigraph.Measurement;
using static Aurigraph.Runs.Tests.SmallNetwork;

namespace Aurigraph.Runs.Tests;

/// <summary>A plain run says "sustained" only if a capacity study would.</summary>
public sealed class OneVerdictTests
{
    [Theory]
    [InlineData("thresholds=[finality.p95 < 1ms]", "but finality.p95 < 1ms fails")]
    [InlineData("workload.arrival={burst: {factor: 2, on: 1s, off: 5s}}", "but the measurement is shorter than one period of the bursts")]
    [InlineData("workload.mix=[{name: pay, share: 99.999%}, {name: rare, share: 0.001%, cpu: 400ms}]",
        "but calls of the kind `rare` are too rare to show in 2 s that the limits hold")]
    public void A_load_that_was_only_committed_has_the_reason_in_the_first_sentence(string change, string reason)
    {
        string verdict = VerdictOf(Run(change), change);

        Assert.StartsWith("small committed", verdict, StringComparison.Ordinal);
        Assert.Contains(reason, verdict, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("workload.accounts.count=1M", "6 s")]
    [InlineData("workload.mix=[{name: issue, share: 100%, records: {creates: 1, size: 1KB}}]", "60 s")]
    public void A_run_with_bursts_must_last_until_large_checkpoints_have_met_them(string state, string needed)
    {
        string[] changes =
            [state, "storage={state: memory, checkpointInterval: 3s}", "workload.arrival={burst: {factor: 2, on: 500ms, off: 1500ms}}"];

        Assert.Contains($"but the measurement needs {needed}", VerdictOf(Run(changes), changes), StringComparison.Ordinal);
    }

    [Fact]
    public void A_load_that_passes_every_check_is_sustained() =>
        Assert.StartsWith("small sustained", VerdictOf(Run()), StringComparison.Ordinal);

    [Fact]
    public void After_a_restart_the_verdict_says_how_long_catching_up_took_and_the_median_lag_is_low()
    {
        // A node executes 4,000 transactions a second, so it needs three seconds for those that it has missed in three.
        string[] restart =
        [
            "duration=16s", "workload.mix=[{name: call, share: 100%, cpu: 250us}]",
            "faults=[{at: 1s, crash: validator-container-1, restartAfter: 3s}]",
            "thresholds=[node.lagMs.p50.max < 1s, node.lagMs.p95.max < 1s]",
        ];

        RunResult result = Run(restart);

        Assert.Matches(@"All nodes had caught up [3-6] s after the restart\.$", VerdictOf(result, restart));
        Assert.Equal([true, false], result.Thresholds.Select(threshold => threshold.Passed));
    }
}
