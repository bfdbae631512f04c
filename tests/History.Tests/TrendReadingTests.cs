using Aurigraph.Reports.Trends;

namespace Aurigraph.History.Tests;

public sealed class TrendReadingTests
{
    [Fact]
    public void A_trend_shows_an_edit_and_its_reversal_without_repeated_partial_or_live_runs()
    {
        using var runs = new RecordedRuns();
        runs.Add(1, 100);
        runs.Add(1, 100);
        runs.Add(2, 5, exitCode: 130);
        runs.Add(3, 6, mode: "live");
        runs.Add(1, 50, edit: "slower");
        runs.Add(1, 100);
        using var history = ResultHistory.Open(runs.Location, creates: false);
        Trend trend = TrendReading.Read(history, "committedTps", null, 10);

        Assert.Equal([2, 5, 6], trend.Points.Select(p => p.Id));
        Assert.Equal([100, 50, 100], trend.Levels.Select(l => l.Median));
        Assert.Equal([5, 6], TrendReading.Read(history, "committedTps", "small", 2).Points.Select(p => p.Id));
    }
}
