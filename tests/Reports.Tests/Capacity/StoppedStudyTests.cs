using System.Text.Json.Nodes;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tests.Output;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Capacity;

/// <summary>The report of a study that was stopped keeps its early knees.</summary>
public sealed class StoppedStudyTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Early_knees_are_labelled_as_estimates_everywhere(int finished)
    {
        CapacityStudy study = SampleStudies.Stopped(finished);
        Report report = CapacityReport.Of(study);
        JsonObject document = CapacityDocument.Build(study);

        Assert.StartsWith("Incomplete study: ", report.Verdict, StringComparison.Ordinal);
        Assert.Equal(
            [
                "  unfinished  Option A: knee near 5.26K TPS (simulated estimate, without an interval)",
                "  unfinished  Option B, one host: no estimate yet",
                "  unfinished  Option B as written: no knee (calculated estimate)",
            ],
            TerminalWriter.Lines(report).Where(line => line.StartsWith("  unfinished", StringComparison.Ordinal)));
        Assert.Matches(@"\| Option A \| \**5\.26K\** \| simulated \|", MarkdownWriter.Text(report));
        Assert.Contains("Estimates without intervals", HtmlWriter.Page(report), StringComparison.Ordinal);
        Assert.Equal("""{"scenario":"option-a","estimatedKneeTps":5258,"basis":"simulated"}""", document["unfinished"]![0]!.ToJsonString());
        Assert.Equal(finished, document["scenarios"]!.AsArray().Count);
    }

    [Fact]
    public void Estimates_alone_replace_other_estimates_but_no_finished_scenario()
    {
        string folder = _folder["study"];
        CapacityStudy estimates = SampleStudies.Stopped(0);

        Assert.Equal(folder, CapacityReport.FolderFor(estimates, folder));
        CapacityReport.Write(estimates, folder);
        Assert.Equal(folder, CapacityReport.FolderFor(estimates, folder));
        CapacityReport.Write(SampleStudies.Bare, folder);
        Assert.Equal(Path.Combine(folder, "incomplete"), CapacityReport.FolderFor(estimates, folder));
        Assert.Equal(folder, CapacityReport.FolderFor(SampleStudies.Stopped(1), folder));
    }

    [Fact]
    public void Estimates_alone_get_no_charts()
    {
        CapacityReport.Write(SampleStudies.Stopped(0), _folder["study"]);

        Assert.False(Directory.Exists(Path.Combine(_folder["study"], "charts")));
    }

    [Fact]
    public void A_comparison_takes_no_estimate_for_a_knee()
    {
        static ResultFile File(string name, CapacityStudy study) => ResultFile.Of(name, name, CapacityDocument.Text(study));

        var comparison = ResultComparison.Of(File("a", SampleStudies.Options), File("b", SampleStudies.Stopped(0)));

        Assert.Contains("B was cut short.", comparison.Notes);
        Assert.Contains("no scenario in common", comparison.Find("knee").Fault, StringComparison.Ordinal);
    }
}
