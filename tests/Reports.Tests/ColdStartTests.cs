using Aurigraph.Measurement;

namespace Aurigraph.Reports.Tests;

/// <summary>The sample warms up for 5 s, and measures for 30 s.</summary>
public sealed class ColdStartTests
{
    [Fact]
    public void A_backlog_of_the_start_that_reaches_into_the_window_names_a_longer_warm_up() =>
        Assert.Contains("needed 12s to compile their code and catch up, and finality includes that. Set `warmup` to 18s",
            Warning(Live(second => second < 12 ? 900 : 20))?.Text);

    [Fact]
    public void One_that_ends_in_the_warm_up_does_not() => Assert.Null(Warning(Live(second => second < 5 ? 900 : 20)));

    [Fact]
    public void A_later_backlog_is_not_blamed_on_the_start() => Assert.Null(Warning(Live(second => second is > 7 and < 12 ? 900 : 20)));

    [Fact]
    public void Nor_is_a_lasting_overload() => Assert.Null(Warning(Live(_ => 900)));

    [Fact]
    public void Nor_is_one_that_ends_with_a_heavy_load()
    {
        RunResult run = Live(second => second < 12 ? 900 : 20);

        Assert.Null(Warning(run with { Timeline = [.. run.Timeline.Select(row => row.Second < 12 ? row : row with { OfferedTps = 10 })] }));
    }

    [Fact]
    public void A_simulation_gets_no_such_warning() =>
        Assert.Null(Warning(Live(second => second < 12 ? 900 : 20) with { Mode = SampleResult.Result.Mode }));

    private static RunResult Live(Func<int, double> medianMs) => SampleResult.Result with
    {
        Mode = "live",
        Faults = [],
        Timeline = [.. Enumerable.Range(0, 35).Select(s => new TimelineRow(s, 100, 100, 100, 0, medianMs(s), medianMs(s), medianMs(s), 0))],
    };

    private static Warning? Warning(RunResult run) =>
        ResultCompletion.Complete(run, SampleResult.Experiment).Warnings.SingleOrDefault(w => w.Code == "live.cold-start");
}
