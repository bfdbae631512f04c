using Aurigraph.Measurement;
using Aurigraph.Reports.TimeCharts;

namespace Aurigraph.Reports.Tests.TimeCharts;

public class PanelTests
{
    private static readonly RunResult Result = SampleResult.Result;

    [Fact]
    public void Faults_and_elections_are_marked_in_order_of_time() =>
        Assert.Equal(["warm-up", "validator-3 leads in term 1", "leader validator-3 crashed for 3 s", "validator-11 leads in term 2",
            "validator-4: disk at 10 % for 4 s", "drain"],
            TransactionPanels.Of(Result, SampleResult.Experiment).Marks.OrderBy(m => m.Start).Select(m => m.Text));

    [Fact]
    public void A_line_shows_the_fullest_container_of_a_role()
    {
        TimePanel cpu = ResourcePanels.Of(Result, SampleResult.Experiment).Panels.Single(p => p.Title == "CPU");

        Assert.Equal(["validator", "business", "slim"], cpu.Series.Select(s => s.Name));
        Assert.Equal(Result.Resources.Where(r => r.Container.StartsWith("validator", StringComparison.Ordinal)).Max(r => r.Rows[5].Cpu),
            cpu.Series[0].Values[5]);
    }

    [Fact]
    public void A_short_lag_keeps_its_height_in_the_chart_of_a_long_run()
    {
        ResourceSeries slim = SampleResources.Of("slim-container-1", 5_000, row => row with { LagMs = row.Second == 77 ? 2_500 : 5 });

        TimeChart chart = ResourcePanels.Of(Result with { Resources = [slim] }, SampleResult.Experiment);

        Assert.Equal(2_500, chart.Panels.Single(p => p.Title == ResourcePanels.Lag).Max);
    }

    [Fact]
    public void Panels_without_anything_to_show_are_left_out()
    {
        RunResult idle = Result with { Resources = [SampleResources.Of("validator-container-1", 36, row => row with { Cpu = 0.5 })] };

        Assert.Equal(["CPU"], ResourcePanels.Of(idle, SampleResult.Experiment).Panels.Select(p => p.Title));
        Assert.Equal(["Disk", "NIC out", "NIC in", "Memory"], ResourcePanels.Idle(idle));
    }

    [Fact]
    public void A_panel_never_has_more_points_than_a_page_can_show()
    {
        RunResult run = Result with { Resources = [SampleResources.Of("validator-container-1", 5_000, row => row with { Cpu = 0.5 })] };

        Assert.InRange(ResourcePanels.Of(run, SampleResult.Experiment).Panels[0].Times.Count, 300, 600);
    }

    [Fact]
    public void Seconds_in_which_nothing_became_final_are_explained()
    {
        RunResult run = Result with
        {
            Timeline =
            [
                .. Result.Timeline.Select(r => r.Second < 30 ? r
                    : r with { FinalityP50 = null, FinalityP95 = null, FinalityP99 = null, Unfinished = 9 }),
            ],
        };

        Assert.Contains(TransactionPanels.Of(run, SampleResult.Experiment).Panels,
            p => p.Note == "None of the transactions submitted in 7 s became final, the first of them at 30 s.");
    }
}
