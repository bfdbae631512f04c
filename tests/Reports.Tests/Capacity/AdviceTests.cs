using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Charts;
using Aurigraph.Scenarios;

namespace Aurigraph.Reports.Tests.Capacity;

/// <summary>What a capacity report says of the designs that it advises.</summary>
public sealed class AdviceTests
{
    private static readonly CapacityStudy Searched = SampleDecisions.Searched(SampleStudies.Options);

    [Theory]
    [InlineData(600_000, "option-b-one-host-best.yaml", "option-b-one-host-divided.yaml", "recommended.yaml")]
    [InlineData(1_300_000, "option-b-one-host-best.yaml", "option-b-one-host-divided.yaml")]
    public void The_way_has_a_file_for_each_step_and_ends_where_the_target_is_reached(double divided, params string[] files)
    {
        StudyView view = Advised(best: 350_000, divided);

        Assert.Equal(files, AdviceTables.Way(view, view.Subject!).Rows.Select(row => row[^1]));
        Assert.Equal(divided < 1_000_000, OtherHardware.Of(view).Length > 0);
    }

    [Fact]
    public void Settings_that_reach_the_load_get_the_conditions_of_any_scenario()
    {
        StudyView view = Advised(best: 1_300_000, divided: 1_400_000);

        Assert.EndsWith("its hardware can run the planned load.", Headline.Of(view), StringComparison.Ordinal);
        Assert.Contains("the disk of slim-container-1 is full", FirstScreen.Of(view).Conditions, StringComparison.Ordinal);
    }

    [Fact]
    public void The_archive_of_the_best_settings_grows_at_their_own_load()
    {
        StudyView view = Advised(best: 600_000, divided: 700_000);

        Assert.InRange(DailyWrites.Of(view.Subject!.AtBest!)!.Archive / DailyWrites.Of(view.Subject)!.Archive, 9.9, 10.1);
    }

    [Fact]
    public void A_load_that_does_not_recover_from_a_restart_is_no_plain_go()
    {
        ScenarioCapacity plan = SampleStudies.Options.Scenarios[0] with { RecoveringTps = 40_000 };

        Assert.Contains(new Ground.SlowRecovery(40_000), GoDecision.Of(plan, null).Grounds);
    }

    [Fact]
    public void The_range_beside_a_figure_is_that_of_the_stated_hardware()
    {
        var likely = new LikelyRange(10_000, 90_000) { OnStatedHardware = new(44_000, 78_000) };
        CapacityStudy study = Searched with { Scenarios = [Searched.Subject! with { Likely = likely }] };

        Assert.Contains("44,000 to 78,000", DecisionTables.Overview(StudyView.Of(study, CapacityReportOptions.Default)).Rows[0]);
    }

    [Theory]
    [InlineData(null, ">no figure<", ">none<")]
    [InlineData(0.0, ">none<", ">no figure<")]
    public void The_chart_of_questions_tells_a_refusal_from_a_design_that_sustains_nothing(double? tps, string shown, string other)
    {
        StudyCase[] cases = [new("regions=9", tps, tps) { IsSimulated = true, IsAsked = true }];
        var view = StudyView.Of(Advised(best: 350_000, divided: 700_000).Study with { Cases = cases }, CapacityReportOptions.Default);

        string chart = CaseBars.Of(view)!.Draw(false).ToString();

        Assert.Contains(shown, chart, StringComparison.Ordinal);
        Assert.DoesNotContain(other, chart, StringComparison.Ordinal);
    }

    [Fact]
    public void Finality_beyond_the_knee_is_drawn_differently()
    {
        var view = StudyView.Of(SampleStudies.Options, CapacityReportOptions.Default);

        Assert.Contains("class=\"line beyond\"", LoadFinalityDrawing.Of(view).Draw(false).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_first_screen_shows_the_documents_own_settings_and_store()
    {
        ExperimentDefinition written = ScenarioReader.Read("option-b-as-written").Experiment!;
        StudyCase[] cases = [new("a", 0, null) { AsDocumented = written }, new("b", 590, 19_000) { Engine = StateEngine.LevelDb }];
        var view = StudyView.Of(Advised(best: 350_000, divided: 700_000).Study with { Cases = cases }, CapacityReportOptions.Default);

        Assert.Contains("caches do not fit", FirstScreen.Of(view).Caveat, StringComparison.Ordinal);
        Assert.Contains("(at most 590 with LevelDB)", Headline.Of(view), StringComparison.Ordinal);
        Assert.Matches("As written 2,386 of 384 MB; Smaller caches .*; Recommended ", MemoryUse.Draw(view).ToString());
    }

    [Fact]
    public void Assumptions_come_by_their_effect_on_the_recommended_design()
    {
        StudyCase[] cases = [new("mild", 1, 300_000), new("large", 1, 0), new("slow", 1, 90_000), new("slowest", 1, 19_000)];
        CapacityStudy study = SampleDecisions.Tuned(Searched, 350_000) with { AdvisedCases = cases };

        Assert.Equal(
            ["Slowest would allow at most 19,000 TPS.", "Slow would allow at most 90,000 TPS.", "Large would not fit into memory."],
            Risks.Of(StudyView.Of(study, CapacityReportOptions.Default)).Select(risk => risk.Sentence));
    }

    [Fact]
    public void One_design_is_recommended_and_its_load_leaves_a_fifth_of_the_limit()
    {
        Advice advice = Advised(best: 350_000, divided: 700_000).Advice!;

        Assert.Equal(StepKind.Division, advice.Step!.Kind);
        Assert.InRange(advice.Tps, 350_000, 0.8 * 700_000);
    }

    [Fact]
    public void The_length_of_a_bar_is_proportional_to_its_load()
    {
        Axis axis = ThroughputBars.AxisOf([7_200, 290_000, 1_000_000]);

        Assert.Equal(0.29, axis.Place(290_000, 0, 1) / axis.Place(1_000_000, 0, 1), tolerance: 1e-9);
    }

    private static StudyView Advised(double best, double divided) =>
        StudyView.Of(SampleDecisions.Advised(SampleDecisions.Tuned(Searched, best), divided), CapacityReportOptions.Default);
}
