using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Writers;
using Aurigraph.Units;

namespace Aurigraph.Reports.Tests.Capacity;

public sealed class DecisionTests
{
    private static readonly CapacityStudy Searched = SampleDecisions.Searched(SampleStudies.Options);

    [Fact]
    public void A_design_that_holds_in_few_draws_is_not_recommended_and_the_subject_is_refuted()
    {
        Recommendation taken = Recommendation.Of(View(Searched))!;

        Assert.StartsWith("No design qualifies for 1.0M/s.", taken.Take, StringComparison.Ordinal);
        Assert.EndsWith("but it holds in 2 of 32 draws, and 29 are needed.", taken.Take, StringComparison.Ordinal);
        Assert.Contains("sustains only 60K of the planned 1.0M TPS", taken.Why, StringComparison.Ordinal);
        Assert.Contains("1 validator instead of 9", taken.Conditions, StringComparison.Ordinal);
        Assert.Contains(taken.Changes, change => change.Setting == "storage.state=memory");
        Assert.StartsWith("2,018 EUR a month", taken.Cost, StringComparison.Ordinal);
        Assert.StartsWith("It holds for 7 h: the disk of slim-container-1 is full", taken.Holds, StringComparison.Ordinal);
        Assert.Contains("but in only 2 of 32 draws", taken.Trust, StringComparison.Ordinal);
    }

    [Fact]
    public void A_design_that_falls_short_is_not_called_a_solution() => Assert.StartsWith("No design was found for 1.0M TPS",
        Recommendation.Of(View(SampleDecisions.Searched(SampleStudies.Options, 800_000)))!.Take, StringComparison.Ordinal);

    [Fact]
    public void A_plan_that_carries_the_load_is_recommended_without_a_design()
    {
        StudyView view = View(SampleStudies.Options);
        Assert.Equal(view.Scenarios.Min(s => s.Decision.Verdict), Recommendation.Chosen(view)!.Decision.Verdict);
        Assert.StartsWith($"Take {Recommendation.Chosen(view)!.Label}", Recommendation.Of(view)!.Take, StringComparison.Ordinal);
    }

    [Fact]
    public void An_incomplete_study_recommends_nothing() => Assert.Null(Recommendation.Of(View(Searched with { Partial = true })));

    [Fact]
    public void Each_chart_has_all_plans_and_the_design_before_any_claim_or_hash()
    {
        string page = HtmlWriter.Page(CapacityReport.Of(Searched));
        Assert.All(DecisionChart.Of(View(Searched)), chart => Assert.Equal(Searched.Scenarios.Count + 1, chart.Rows.Count));
        Assert.InRange(page.IndexOf("How far to trust it", StringComparison.Ordinal), 1,
            Math.Min(page.IndexOf("<section class=\"claims\"", StringComparison.Ordinal),
                page.IndexOf(Searched.TraceHash, StringComparison.Ordinal)));
    }

    [Fact]
    public void Names_stay_text_on_both_pages()
    {
        CapacityStudy study = SampleDecisions.Searched(SampleStudies.HostileStudy);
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
