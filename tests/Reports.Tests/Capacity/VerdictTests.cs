using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Capacity;

/// <summary>The wording of a verdict follows from the draws.</summary>
public class VerdictTests
{
    [Fact]
    public void The_document_names_the_deciding_input_and_the_most_useful_measurement() =>
        Assert.Equal(
            "Decided by disk read latency and storage cache of validator containers; measure disk read latency first, which would narrow the interval by 43 %.",
            Of(SampleStudies.Drawn(0)).Measurement);

    [Theory]
    [InlineData(0.03, false)]
    [InlineData(0.1, true)]
    public void Only_a_measurement_that_would_narrow_the_interval_by_a_tenth_is_advised(double narrowing, bool isAdvised)
    {
        ScenarioCapacity b = SampleStudies.Drawn(0).Scenarios[0];
        b = b with { Drawn = b.Drawn! with { Inputs = [b.Drawn.Inputs[0] with { Narrowing = narrowing }] } };

        string advice = Of(SampleStudies.Options with { Scenarios = [b] }).Measurement;

        Assert.Contains(isAdvised ? "measure it first" : "would hardly narrow the interval", advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(59_000, 60_000, " This follows from formulas; in simulations its range moves the knee only between 59K and 60K.")]
    [InlineData(45_000, 75_000, "")]
    public void The_verdict_says_when_simulations_do_not_confirm_the_most_useful_measurement(double dear, double cheap, string doubt)
    {
        ScenarioCapacity b = SampleStudies.Drawn(0).Scenarios[0];

        Assert.Equal(doubt, DrawnWords.Doubt(b with { Inputs = [new InputEffect("costs.diskReadLatency", "40us", 0.3, dear, cheap)] }));
    }

    [Fact]
    public void The_knee_is_compared_with_the_lowest_ceiling_even_if_it_does_not_limit_commits()
    {
        ScenarioCapacity b = SampleStudies.Drawn(0).Scenarios[0];
        Ceiling low = b.Ceilings[0] with { Resource = Resources.BusinessCpu, Tps = 10, BoundsCommits = false };
        Ceiling next = b.Ceilings[0] with { Resource = Resources.AdmissionCpu, Tps = 20 };
        var view = StudyView.Of(SampleStudies.Options with { Scenarios = [b with { Ceilings = [low, next] }], Claims = [] },
            CapacityReportOptions.Default);

        Assert.EndsWith("two ceilings, the lowest business cores at 10", CapacityFindings.Ladder(view.Subject!),
            StringComparison.Ordinal);
        Assert.Equal(["Business cores*", "Admission cores"], CapacityTables.Ceilings(view.Subject!).Rows.Select(r => r[0]));
        Assert.Contains("business cores", CapacityTables.Order(view).Rows[0]);
    }

    [Fact]
    public void All_reports_give_the_same_verdict()
    {
        CapacityStudy study = SampleStudies.Drawn(0);
        var view = StudyView.Of(study, CapacityReportOptions.Default);
        var verdict = CapacityVerdict.Of(view);

        Assert.Equal(verdict.Sentence, TerminalWriter.Lines(CapacityReport.Of(study))[0]);
        Assert.Contains(Html.Prose(verdict.Sentence), HtmlWriter.Page(CapacityReport.Of(study)), StringComparison.Ordinal);
        Assert.StartsWith($"# {verdict.Sentence}\n", MarkdownWriter.Text(CapacityReport.Of(study)), StringComparison.Ordinal);
        Assert.Equal((verdict.Sentence, verdict.Measurement),
            ((string?)CapacityDocument.Build(study)["verdict"]!["sentence"],
                (string?)CapacityDocument.Build(study)["verdict"]!["measurement"]));
    }

    [Fact]
    public void Lines_never_break_between_a_number_and_its_unit() =>
        Assert.Equal("below 200\u00a0ms: ±\u00a010\u00a0%, 5 of 9 &lt; 1", Html.Prose("below 200 ms: ± 10 %, 5 of 9 < 1"));

    [Fact]
    public void Without_a_knee_no_measurement_is_advised()
    {
        DrawnCapacity? drawn = StudyView.Of(SampleStudies.Drawn(0), CapacityReportOptions.Default).Subject!.Capacity.Drawn;
        ScenarioCapacity without = SampleStudies.Troubled.Scenarios[2] with { Drawn = drawn };

        Assert.Empty(Of(SampleStudies.Troubled with { Scenarios = [without] }).Measurement);
    }

    private static CapacityVerdict Of(CapacityStudy study) => CapacityVerdict.Of(StudyView.Of(study, CapacityReportOptions.Default));
}
