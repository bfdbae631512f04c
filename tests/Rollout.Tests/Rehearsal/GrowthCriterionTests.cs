using Aurigraph.Measurement;
using Aurigraph.Rollout.Rehearsal;
using Aurigraph.Runs.Tests;

namespace Aurigraph.Rollout.Tests.Rehearsal;

public sealed class GrowthCriterionTests
{
    private static readonly RunResult First = SmallRun.Run.Result with { Finality = SmallRun.Run.Result.Finality with { P95 = 40 } };

    [Fact]
    public void A_size_that_performs_as_well_is_kept() => Assert.Empty(GrowthCriterion.Reason(First, First));

    [Theory]
    [InlineData(0.951, "")]
    [InlineData(0.94, "TPS committed, compared with")]
    public void A_size_that_commits_less_than_95_percent_of_the_first_is_reverted(double share, string reason) =>
        Assert.Contains(reason,
            Reason(First with { Throughput = First.Throughput with { CommittedTps = First.Throughput.CommittedTps * share } }),
            StringComparison.Ordinal);

    [Theory]
    [InlineData(60, "")]
    [InlineData(60.1, "finality p95 60 ms, compared with 40 ms at the start")]
    public void A_size_with_finality_more_than_50_percent_slower_is_reverted(double p95, string reason) =>
        Assert.Equal(reason, Reason(First with { Finality = First.Finality with { P95 = p95 } }));

    [Fact]
    public void A_size_that_loses_transactions_is_reverted() =>
        Assert.Equal("1 transaction was lost", Reason(First with { Throughput = First.Throughput with { Lost = 1 } }));

    [Fact]
    public void A_size_that_breaks_a_safety_property_is_always_reverted() =>
        Assert.Equal("safety was violated: two leaders in term 3",
            Reason(First with { Safety = First.Safety with { Violations = ["two leaders in term 3"] } }));

    [Fact]
    public void A_size_without_finality_is_reverted() =>
        Assert.Equal("nothing became final", Reason(First with { Finality = Distribution.Empty }));

    private static string Reason(RunResult now) => GrowthCriterion.Reason(First, now);
}
