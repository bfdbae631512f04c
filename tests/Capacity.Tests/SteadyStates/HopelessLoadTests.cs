using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Tests.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Tests.SteadyStates;

/// <summary>The window holds seconds 1 to 4, with 100 transactions each.</summary>
public sealed class HopelessLoadTests
{
    [Theory]
    [InlineData("p95", 0, 300, 300, 1)]
    [InlineData("p95", 0, 100, 300, null)]
    [InlineData("p999", 0, 100, 300, 1)]
    [InlineData("mean", 0, 300, 300, null)]
    [InlineData("p95", 1, 100, 100, 3)]
    public void A_load_is_hopeless_once_more_was_late_or_refused_than_the_whole_window_allows(
        string figure, double refused, double p50, double p95, int? second)
    {
        var load = new HopelessLoad(SampleRun.Network(200) with { Thresholds = [new Threshold("", $"finality.{figure}", "<", 200)] });

        TimelineRow? proof = Enumerable.Range(0, 5).Select(s => new TimelineRow(s, 100, 100 - refused, 90, refused, p50, p95, p95, 0))
            .FirstOrDefault(load.IsProvedBy);

        Assert.Equal(second, (int?)proof?.Second);
    }
}
