using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Tables;

namespace Aurigraph.Reports.Tests.Capacity;

/// <summary>What a capacity report says of the designs that it advises.</summary>
public sealed class AdviceTests
{
    private static readonly CapacityStudy Searched = SampleDecisions.Searched(SampleStudies.Options);

    [Theory]
    [InlineData(600_000, "option-b-one-host-best.yaml", "option-b-one-host-divided.yaml", "recommended.yaml")]
    [InlineData(1_100_000, "option-b-one-host-best.yaml", "option-b-one-host-divided.yaml")]
    public void The_way_has_a_file_for_each_step_and_ends_where_the_target_is_reached(double divided, params string[] files)
    {
        StudyView view = Advised(best: 350_000, divided);

        Assert.Equal(files, AdviceTables.Way(view, view.Subject!).Rows.Select(row => row[^1]));
        Assert.Equal(divided < 1_000_000, OtherHardware.Of(view).Length > 0);
    }

    [Fact]
    public void Settings_that_reach_the_load_get_the_conditions_of_any_scenario()
    {
        StudyView view = Advised(best: 1_100_000, divided: 1_200_000);

        Assert.Contains("may be enough", Headline.Of(view), StringComparison.Ordinal);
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

    [Fact]
    public void The_first_screen_says_that_the_documents_do_not_fit_and_what_their_signatures_would_give()
    {
        CapacityStudy study = SampleDecisions.Tuned(Searched, 350_000) with
        {
            Cases = [new("a", 0, null) { IsAsDocumented = true }, new("b", 5_000, 19_000) { ListedScheme = SignatureScheme.MlDsa87 }],
        };

        var screen = FirstScreen.Of(StudyView.Of(study, CapacityReportOptions.Default));

        Assert.Contains("caches do not fit", screen.Caveat, StringComparison.Ordinal);
        Assert.EndsWith("ML-DSA-87 (Dilithium) signatures, it sustains at most 19,000.", screen.Remedy, StringComparison.Ordinal);
    }

    private static StudyView Advised(double best, double divided) =>
        StudyView.Of(SampleDecisions.Advised(SampleDecisions.Tuned(Searched, best), divided), CapacityReportOptions.Default);
}
