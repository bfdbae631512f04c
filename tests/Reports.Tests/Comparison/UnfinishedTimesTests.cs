using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Summary;

namespace Aurigraph.Reports.Tests.Comparison;

public sealed class UnfinishedTimesTests
{
    [Theory]
    [InlineData("intervals.submitToCommit.p95", true)]
    [InlineData("phases.ordering.mean", true)]
    [InlineData("intervals.submitToCommit.count", false)]
    public void Times_that_leave_out_waiting_transactions_are_lower_bounds(string metric, bool isAtLeast)
    {
        ComparedFigure figure = Assert.Single(ResultComparison.Of(WithUnfinished(0), WithUnfinished(500)).Find(metric).Figures);
        Assert.Equal((false, isAtLeast), (figure.IsAtLeastA, figure.IsAtLeastB));
    }

    private static ResultFile WithUnfinished(long count) => ResultFile.Of("test", "run",
        SummaryDocument.Text(SampleResult.Result with { Finality = SampleResult.Result.Finality with { Unfinished = count } }));
}
