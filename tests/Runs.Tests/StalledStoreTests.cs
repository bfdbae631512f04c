using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using static Aurigraph.Runs.Tests.SmallNetwork;

namespace Aurigraph.Runs.Tests;

/// <summary>A store that receives more than it can merge is the stated cause, before and after its buffers are full.</summary>
public sealed class StalledStoreTests
{
    private static readonly string[] Overloaded =
    [
        "workload.mix=[{ name: file, share: 100%, writes: 0, records: { creates: 1, size: 1KB } }]", "workload.records.existing=10M",
        "storage={ state: memory, writeBuffer: 8MB }", "costs.storeMergePerRecordByte=80ns", "deployment.containers[*].cores=3",
        "mempool.maxTransactions=1K",
    ];

    [Fact]
    public void A_short_run_above_the_limit_of_merging_is_not_called_sustained_and_says_when_the_store_stalls()
    {
        LoadedScenario scenario = Read(Overloaded);
        RunResult result = Run(Overloaded);
        var verdict = Verdict.Of(result, scenario.Experiment);

        Assert.Equal(0, result.Storage.StallMs);
        Assert.False(verdict.Holds);
        Assert.Matches(@"^small committed .* merging falls behind above [\d,.K]+ TPS, so the state store stalls after about",
            verdict.Sentence);
        Assert.Contains(scenario.Reading.Warnings, warning => warning.Code == "storage.merging-below-load");
        Assert.DoesNotContain("merging", VerdictOf(Run([.. Overloaded, .. result.Diagnosis!.Remedy.Overrides]),
            [.. Overloaded, .. result.Diagnosis.Remedy.Overrides]), StringComparison.Ordinal);
    }

    [Fact]
    public void A_short_run_of_a_new_ledger_is_not_called_sustained_if_its_load_is_too_high_five_minutes_later()
    {
        string[] young = [.. Overloaded, "workload.records.existing=0", "costs.storeMergePerRecordByte=150ns"];

        Assert.Matches("^small committed .* once the ledger has grown for 5 min.*, its calculated limit is", VerdictOf(Run(young), young));
    }

    [Theory]
    [InlineData("mempool.maxTransactions=1K")]
    [InlineData("mempool.maxTransactions=1M")]
    public void A_full_queue_behind_a_stalled_store_is_not_blamed_and_the_remedy_commits_more(string queue)
    {
        string[] longer = [.. Overloaded, queue, "warmup=30s", "duration=10s"];
        RunResult before = Run(longer), after = Run([.. longer, .. before.Diagnosis!.Remedy.Overrides]);

        Assert.Contains("state store", VerdictOf(before, longer), StringComparison.Ordinal);
        Assert.Contains("merged", before.Diagnosis.Cause, StringComparison.Ordinal);
        Assert.InRange(after.Throughput.CommittedTps, 1.2 * before.Throughput.CommittedTps, double.MaxValue);
    }
}
