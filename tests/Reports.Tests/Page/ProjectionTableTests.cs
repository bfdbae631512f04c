using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Page;

public sealed class ProjectionTableTests
{
    private static readonly RunResult Projected = SampleResult.Result with
    {
        Projection = [new("throughput.committedTps", 2_001, 1_990, 2_010, 2_018)],
        ProjectionGuesses = ["The bandwidth of loopback is 16 Gb/s.", "A transaction <writes> 16 bytes."],
    };

    [Fact]
    public void Guesses_are_listed_as_text_below_the_table()
    {
        string html = HtmlWriter.Of(ProjectionTable.Of(Projected));
        Assert.EndsWith(
            "<ul class=\"lines guesses\">\n<li>The bandwidth of loopback is 16 Gb/s.</li>\n<li>A transaction &lt;writes&gt; 16 bytes.</li>\n</ul>\n</section>\n",
            html, StringComparison.Ordinal);
        Assert.DoesNotContain("guesses", HtmlWriter.Of(ProjectionTable.Of(Projected with { ProjectionGuesses = [] })),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Stages_are_in_the_page_and_in_the_summary()
    {
        RunResult result = Projected with
        {
            ProjectionStages = [new("disk", 20, 10, 30, 40)],
            ProjectionBasis = new(Pilot: true, 1.25, "ab", "name: a"),
        };
        JsonObject summary = SummaryDocument.Build(result);

        Assert.Contains("largest difference in disk: projected 20\u00a0ms", HtmlWriter.Of(ProjectionTable.Of(result)),
            StringComparison.Ordinal);
        Assert.Equal("""[{"stage":"disk","projected":20,"low":10,"high":30,"measured":40,"errorPercent":-50,"""
            + "\"atMeasuredSpeed\":null,\"errorAtMeasuredSpeedPercent\":null}]",
            summary["projectionStages"]!.ToJsonString());
        Assert.Equal("""{"pilot":true,"cpuFactor":1.25,"traceHash":"ab"}""", summary["projectionBasis"]!.ToJsonString());
    }

    [Theory]
    [InlineData(ProjectedFigure.CpuPerTransaction, 0.25, "250 us")]
    [InlineData(ProjectedFigure.CpuPerTransaction, 12, "12 ms")]
    [InlineData(ProjectedFigure.P50WithoutWaits, 12, "12 ms")]
    [InlineData("cpu[slim].cores", 0.25, "0.250 cores")]
    [InlineData("container[slim].memoryPeak.mean", 163e6, "163.0 MB")]
    public void Figures_have_their_units(string metric, double value, string text) =>
        Assert.Equal(text, ProjectionTable.ValueText(metric, value));

    [Fact]
    public void Only_projected_runs_have_guesses_in_their_summary()
    {
        JsonObject summary = SummaryDocument.Build(Projected);
        Assert.Equal(["projection", "projectionGuesses", "thresholds"], summary.Select(f => f.Key).TakeLast(3));
        Assert.Equal(Projected.ProjectionGuesses, summary["projectionGuesses"]!.AsArray().Select(g => (string)g!));
        Assert.False(SummaryDocument.Build(SampleResult.Result).ContainsKey("projectionGuesses"));
    }
}
