using System.Text.Json.Nodes;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Capacity;

public class CapacityTextTests
{
    [Fact]
    public void A_default_service_level_is_reported_with_its_reason()
    {
        IReadOnlyList<string> lines = TerminalWriter.Lines(CapacityReport.Of(
            SampleStudies.Options with { ServiceLevel = "finality.p95 < 420ms", ServiceLevelReason = "option-a takes 210 ms when idle" }));

        Assert.Contains(
            "  service level finality.p95 < 420ms (default, because option-a takes 210 ms when idle). State your own with --slo.", lines);
    }

    [Fact]
    public void A_knee_that_could_not_be_measured_is_reported_with_the_reason()
    {
        const string Sentence = "The knee of Option A was bisected, because its throughput collapsed under overload.";
        ScenarioCapacity doubtful = SampleStudies.Options.Scenarios[1] with { FallbackReason = "its throughput collapsed under overload" };
        CapacityStudy study = SampleStudies.Options with { Scenarios = [doubtful] };
        JsonNode scenario = CapacityDocument.Build(study)["scenarios"]![0]!;

        Assert.Contains($"  {Sentence}", Details(study));
        Assert.Contains(Sentence, HtmlWriter.Page(CapacityReport.Of(study)), StringComparison.Ordinal);
        Assert.Equal(("bisected", doubtful.FallbackReason), ((string?)scenario["kneeMethod"], (string?)scenario["fallbackReason"]));
    }

    [Fact]
    public void A_fallback_that_found_no_knee_speaks_of_none()
    {
        ScenarioCapacity without = SampleStudies.Troubled.Scenarios[2] with { FallbackReason = "a short run carried no load" };
        CapacityStudy study = SampleStudies.Troubled with { Scenarios = [without] };

        Assert.Contains("  wavering has no knee, because a short run carried no load.", Details(study));
        Assert.Null(CapacityDocument.Build(study)["scenarios"]![0]!["kneeMethod"]);
    }

    [Theory]
    [InlineData(false, "measured", "to 3 % with seed 42")]
    [InlineData(true, "bisected", "to 0.75 % with seed 42")]
    public void The_method_and_its_resolution_are_those_of_the_search(bool isThorough, string method, string resolution)
    {
        CapacityStudy study = SampleStudies.Options with { IsThorough = isThorough };

        Assert.Equal([method, method, method, null],
            CapacityDocument.Build(study)["scenarios"]!.AsArray().Select(s => (string?)s!["kneeMethod"]));
        Assert.Contains(resolution, MarkdownWriter.Text(CapacityReport.Of(study)), StringComparison.Ordinal);
    }

    private static IReadOnlyList<string> Details(CapacityStudy study) =>
        TerminalWriter.Lines(CapacityReport.Of(study, new CapacityReportOptions { HasDetails = true }));
}
