using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Writers;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Reports.Tests.Capacity;

/// <summary>The first screen of a capacity report.</summary>
public sealed class DecisionTests
{
    private static readonly CapacityStudy Searched = SampleDecisions.Searched(SampleStudies.Options);
    private static readonly CapacityStudy Tuned = SampleDecisions.Tuned(Searched, 350_000);

    [Fact]
    public void The_headline_is_about_the_scenarios_that_were_given_and_not_about_other_hardware() => Assert.Equal(
        "Do not roll out Option A, Option B, one host or Option B as written as planned. "
        + "Option B, one host sustains about 60,000 TPS of the planned 1,000,000. Set up differently, its hardware can run 280,000 TPS.",
        CapacityReport.Of(Tuned).Verdict);

    [Theory]
    [InlineData(1_140_000, "between 600,000 and 1,140,000 TPS, so the planned 1,000,000 are neither confirmed nor ruled out.")]
    [InlineData(900_000, "between 600,000 and 900,000 TPS of the planned 1,000,000.")]
    public void The_headline_gives_a_knee_among_undecided_loads_as_a_range(double high, string words)
    {
        ScenarioCapacity ranged = Searched.Subject! with { Knee = new(6e5, 6e5, 6e5, 6e5, 6e5), UndecidedUpTo = high };

        Assert.EndsWith($"sustains {words}", Headline.FromLoads(Searched with { Scenarios = [ranged] }), StringComparison.Ordinal);
    }

    [Fact]
    public void The_caveat_says_what_the_node_leaves_out() => Assert.Contains(
        "no Merkle tree of the state, no public key for each account, and no fast ML-DSA", FirstScreen.Of(View(Tuned)).Caveat,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("baseline")]
    [InlineData("option-a")]
    [InlineData("option-b")]
    [InlineData("option-c")]
    public void The_caveat_of_an_option_names_the_processor_of_its_owners(string name)
    {
        ExperimentDefinition option = ScenarioReader.Read(name).Experiment!;
        CapacityStudy study = Searched with
        {
            Scenarios = [.. Searched.Scenarios.Select(s => s with { Experiment = s.Experiment with { Costs = option.Costs } })],
        };

        Assert.Contains("the cores of an Intel Xeon Processor @ 2.00GHz", FirstScreen.Of(View(study)).Caveat, StringComparison.Ordinal);
    }

    [Fact]
    public void The_first_line_says_if_no_setting_helps() =>
        Assert.Contains("as planned, and other settings do not help.", CapacityReport.Of(Searched).Verdict, StringComparison.Ordinal);

    [Fact]
    public void The_first_line_says_if_settings_are_enough_and_then_no_hardware_is_advised()
    {
        CapacityStudy study = SampleDecisions.Tuned(Searched, 1_300_000);

        Assert.EndsWith("its hardware can run the planned load.", CapacityReport.Of(study).Verdict, StringComparison.Ordinal);
        Assert.Empty(FirstScreen.Of(View(study)).Hardware);
    }

    [Theory]
    [InlineData(350_000)]
    [InlineData(1_100_000)]
    public void The_report_links_the_plan_whether_or_not_settings_are_enough(double tps) => Assert.Contains(
        "(plan.html)", MarkdownWriter.Text(CapacityReport.Of(SampleDecisions.Tuned(Searched, tps))), StringComparison.Ordinal);

    [Fact]
    public void The_first_line_says_if_the_load_is_sustained_as_planned()
    {
        StudyView view = View(SampleStudies.Options);

        Assert.Equal(view.Scenarios.Min(s => s.Decision.Verdict), Recommendation.Chosen(view)!.Decision.Verdict);
        Assert.StartsWith($"Roll out {Recommendation.Chosen(view)!.Label}: it sustains the planned 50,000 TPS.",
            Headline.Of(view), StringComparison.Ordinal);
    }

    [Fact]
    public void Cause_remedy_caveat_and_hardware_follow_in_that_order_before_anything_that_is_folded()
    {
        string page = HtmlWriter.Page(CapacityReport.Of(Tuned)).Split("<main>")[1];
        string[] parts =
            ["Do not roll out", "The limit is", "with balances in memory", "predictions", "No hardware was found", "<details>"];
        int[] places = [.. parts.Select(part => page.IndexOf(part, StringComparison.Ordinal))];

        Assert.DoesNotContain(-1, places);
        Assert.Equal(places.Order(), places);
        Assert.Contains("href=\"option-b-one-host-best.yaml\"", page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(20_000, 90_000, "No likely error changes")]
    [InlineData(20_000, 2_000_000, "measure before you decide")]
    public void The_caveat_says_whether_the_error_could_change_the_verdict(double low, double high, string said)
    {
        CapacityStudy study = Searched with { Scenarios = [Searched.Subject! with { Likely = new LikelyRange(low, high) }] };

        Assert.Contains(said, FirstScreen.Of(View(study)).Caveat, StringComparison.Ordinal);
    }

    [Fact]
    public void The_range_beside_a_figure_leaves_out_the_choices_of_the_user()
    {
        CapacityStudy study = Searched with { Scenarios = [Searched.Subject! with { Likely = new LikelyRange(51_000, 66_000) }] };

        Assert.Contains("51,000 to 66,000", DecisionTables.Overview(View(study)).Rows[0]);
    }

    [Fact]
    public void A_design_without_a_margin_is_not_called_a_solution() => Assert.Equal(
        "No hardware was found that sustains 1,000,000 TPS with a safe margin. The nearest design takes 1 machine for 2,018 EUR a month "
        + "(guessed prices), but it holds in 2 of 32 draws, and 29 are needed.", OtherHardware.Of(View(Searched)));

    [Fact]
    public void A_lower_load_that_was_not_simulated_is_not_called_sustained()
    {
        CapacityStudy study = SampleDecisions.Searched(SampleStudies.Options, 800_000);
        study = study with { Search = study.Search! with { Nearest = null, HighestOrder = study.Search.Nearest } };

        Assert.Contains("The formulas find machines for at most 800,000 TPS.", OtherHardware.Of(View(study)),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_design_that_falls_short_is_not_called_a_solution() => Assert.StartsWith("No hardware was found for 1,000,000 TPS.",
        OtherHardware.Of(View(SampleDecisions.Searched(SampleStudies.Options, 800_000))), StringComparison.Ordinal);

    [Fact]
    public void A_study_that_was_stopped_keeps_its_verdict_but_recommends_nothing()
    {
        StudyView view = View(Searched with { Partial = true, MostClaimed = "option-a" });

        Assert.Matches("^Incomplete study: Do not roll out .* Option A sustains about 78,000 TPS", Headline.Of(view));
        Assert.False(Recommendation.IsMade(view));
        Assert.Empty(FirstScreen.Of(view).Remedy);
    }

    [Fact]
    public void A_stated_disk_that_fills_after_the_horizon_gets_its_date()
    {
        HorizonVerdict slow = SampleDecisions.Horizon with { Ends = [], Disks = [new("slim-container-1", 5_000_000_000_000, 0, 0, 1e12)] };
        CapacityStudy study = Searched with { Scenarios = [Searched.Subject! with { Horizon = slow }] };

        Assert.Contains("The disk of slim-container-1 is full after 10 days.", DecisionTables.Endurance(View(study)).Rows[0]);
    }

    [Theory]
    [InlineData(1.2, true)]
    [InlineData(1.45, false)]
    public void A_ledger_that_slows_down_with_age_needs_its_margin_at_the_horizon_too(double agedOverNeed, bool isDoubtful)
    {
        ScenarioCapacity plan = SampleStudies.Options.Scenarios[0];
        (double need, double young) = (plan.Experiment.Workload.PeakRate, plan.Knee!.Mid);
        var curve = new CapacityCurve
        {
            Name = Ageing.CurveName, InputLabel = "", OutputLabel = "", Points = [new(2, agedOverNeed * need)], Fit = null,
        };
        plan = plan with { Curves = [curve], Horizon = SampleDecisions.Horizon with { Ends = [] }, Likely = new(0.75 * young, young) };
        StudyView view = View(SampleStudies.Options with { Scenarios = [plan] });

        Assert.Matches(@"That is for a new ledger, and falls to about [\d,]+ TPS after 2 days\.$", Headline.Of(view));
        Assert.Equal(isDoubtful, GoDecision.Of(plan, null).Grounds.OfType<Ground.AgedLowEndBelow>().Any());
        Assert.Equal(isDoubtful, FirstScreen.Of(view).Caveat.Contains("after 2 days may be", StringComparison.Ordinal));
    }

    [Fact]
    public void Names_stay_text_on_both_pages()
    {
        CapacityStudy study = SampleDecisions.Tuned(SampleDecisions.Searched(SampleStudies.HostileStudy), 350_000);
        Assert.All([HtmlWriter.Page(CapacityReport.Of(study)), HtmlWriter.Page(PlanReport.Of(study.Search!, SampleStudies.Hostile))],
            page => Assert.DoesNotMatch("<script|<img", page));
    }

    [Fact]
    public void A_plan_whose_only_admitting_container_stops_it_is_a_go_if()
    {
        ScenarioCapacity plan = SampleStudies.Options.Scenarios[0];
        Experiment.Deployment deployment = plan.Experiment.Deployment;
        Experiment.Container admitting = deployment.Containers.First(c => c.Role == NodeRole.Business);
        plan = plan with
        {
            Experiment = plan.Experiment with
            {
                Deployment = deployment with { Containers = [.. deployment.Containers.Where(c => c.Role != NodeRole.Business), admitting] },
            },
        };
        var decision = GoDecision.Of(plan, null);
        Assert.Equal(GoVerdict.GoIf, decision.Verdict);
        Assert.Contains(new Ground.SinglePoint("container", $"{admitting.Id} is the only container that admits transactions"), decision.Grounds);
    }

    [Fact]
    public void A_plan_that_ends_before_the_horizon_is_a_go_if() => Assert.Contains(
        new Ground.EndsEarly(7 * 3_600, "the disk of slim-container-1 is full"),
        GoDecision.Of(SampleStudies.Options.Scenarios[0] with { Horizon = SampleDecisions.Horizon }, null).Grounds);

    private static StudyView View(CapacityStudy study) => StudyView.Of(study, CapacityReportOptions.Default);
}
