using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Capacity.Live;

public sealed class LiveReportTests
{
    private static readonly LiveComparison Live = new(
        "live-4-validators", new DateOnly(2026, 11, 30), new MachineEnvironment("Linux", "some <processor>", 2, ".NET 10.0"),
        [new("throughput.committedTps", 2_001, 1_990, 2_010, 2_018), new("finality.p99", 49, 48, 60, 1_339),
            new("finality.p50", 41, 40, 42, null)]);

    private static readonly StudyView View = StudyView.Of(SampleStudies.Options, new CapacityReportOptions { Live = Live });

    [Fact]
    public void Without_a_live_run_the_page_has_no_empty_box_and_the_document_has_none()
    {
        Assert.DoesNotContain("live comparison", HtmlWriter.Page(CapacityReport.Of(SampleStudies.Options)), StringComparison.Ordinal);
        JsonObject document = CapacityDocument.Build(SampleStudies.Options);
        Assert.True(document.ContainsKey("liveComparison"));
        Assert.Null(document["liveComparison"]);
    }

    [Fact]
    public void A_known_error_is_shown_with_scenario_date_and_machine()
    {
        string page = HtmlWriter.Page(CapacityReport.Of(View.Study, View.Options)), twin =
            MarkdownWriter.Text(CapacityReport.Of(View.Study, View.Options));
        Assert.Contains(
            "Last known error of a projection: throughput was projected 0.8\u00a0% too low; " +
            "the largest error is that of finality.p99, 96.3\u00a0% too low",
            page, StringComparison.Ordinal);
        Assert.Contains(
            "Live run of live-4-validators, 30 Nov 2026, on 2 cores, some &lt;processor&gt;, Linux, .NET 10.0, not the machine of this study; errors in percent of the measured value",
            page, StringComparison.Ordinal);
        Assert.Contains("<dd>at most \u221296.3\u00a0% (finality.p99), live-4-validators</dd>", page, StringComparison.Ordinal);
        Assert.Contains("| `finality.p99` | 49 ms | 1,339 ms | **\u221296.3 %** |", twin, StringComparison.Ordinal);
        Assert.Contains("**unknown**", twin, StringComparison.Ordinal);
        Assert.DoesNotContain("No live run has been compared", page + twin, StringComparison.Ordinal);
    }

    [Fact]
    public void The_machine_of_the_study_is_not_called_another_machine()
    {
        var view = StudyView.Of(SampleStudies.Options,
            new CapacityReportOptions { Live = Live with { Machine = SampleStudies.Options.Environment } });
        Assert.DoesNotContain("not the machine of this study", HtmlWriter.Page(CapacityReport.Of(view.Study, view.Options)),
            StringComparison.Ordinal);
    }

    [Fact]
    public void The_document_has_projected_and_measured_values()
    {
        JsonObject live = CapacityDocument.Build(SampleStudies.Options, Live)["liveComparison"]!.AsObject();
        Assert.Equal(["scenario", "date", "environment", "figures"], live.Select(f => f.Key));
        Assert.Equal(("live-4-validators", "2026-11-30", 2),
            ((string?)live["scenario"], (string?)live["date"], (int)live["environment"]!["cores"]!));
        JsonObject last = live["figures"]!.AsArray()[^1]!.AsObject();
        Assert.Equal("""{"metric":"finality.p50","projected":41,"measured":null,"errorPercent":null}""", last.ToJsonString());
    }
}
