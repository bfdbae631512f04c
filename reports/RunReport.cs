using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports;

/// <summary>Writes all files of a run: summary.json, scenario.yaml, the CSV tables, report.html and the charts. Adds history.txt if
/// clients used the key-value store, projected.yaml after a projection, and events.html and events.txt if the run went
/// wrong.</summary>
public static class RunReport
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>The report of a run.</summary>
    /// <param name="result">The measurements, with evaluated thresholds.</param>
    /// <param name="experiment">The experiment.</param>
    /// <param name="resolvedYaml">The scenario with all defaults filled in. The page shows it unchanged.</param>
    /// <param name="options">Information that the result does not contain; optional.</param>
    public static Report Of(RunResult result, ExperimentDefinition experiment, string resolvedYaml, RunReportOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(result);
        options ??= RunReportOptions.Default;
        var verdict = Verdict.Of(result, experiment);
        var caveats = Caveats.Of(result);
        var page = new RunPage(result, experiment, options);
        string? next = options.Arguments is { } arguments ? PlannedLoad.NextCommand(result, experiment, arguments) : null;
        int otherLines = 1 + caveats.All.Count + (next is null ? 0 : 1);
        return new Report("run report", verdict.Sentence, caveats)
        {
            Title = $"Run {result.Scenario}, seed {result.Seed}",
            Subjects = page.Subjects,
            Date = options.Date,
            Lead = page.Lead(),
            Body = page.Body(verdict, resolvedYaml),
            Summary = ConsoleSummary.Of(result, experiment, options, ConsoleSummary.LinesMax - otherLines),
            Next = next is null ? null : new NextCommand(next),
            Assets = page.Assets,
        };
    }

    /// <summary>Checks before a run that its report can be written. Creates the parent of the folder and leaves no other traces.</summary>
    /// <exception cref="ReportFolderException">The report cannot be written. The message names the folder and the remedy.</exception>
    public static void EnsureWritable(string folder) => ReportFolder.EnsureWritable(folder);

    /// <summary>Writes all files to a temporary folder, which then replaces the target completely. If writing fails, an earlier result
    /// remains. If several runs write to the same folder, the last one to finish wins.</summary>
    /// <param name="folder">The folder of this result, for example results/option-b-lan.</param>
    /// <param name="result">The measurements, with evaluated thresholds.</param>
    /// <param name="experiment">The experiment.</param>
    /// <param name="resolvedYaml">The scenario with all defaults filled in. It is written and shown unchanged.</param>
    /// <param name="options">Information that the result does not contain; optional.</param>
    /// <exception cref="ReportFolderException">The folder cannot be written, or contains something other than a result.</exception>
    public static void Write(
        string folder, RunResult result, ExperimentDefinition experiment, string resolvedYaml, RunReportOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(experiment);
        ArgumentNullException.ThrowIfNull(resolvedYaml);
        string summary = SummaryDocument.Text(result);
        string page = HtmlWriter.Page(Of(result, experiment, resolvedYaml, options));
        ReportFolder.Replace(folder, into =>
        {
            Save(into, "scenario.yaml", resolvedYaml.Length == 0 ? "\n" : resolvedYaml);
            Save(into, "timeline.csv", CsvTables.Timeline(result));
            Save(into, "resources.csv", CsvTables.Resources(result));
            Save(into, "nodes.csv", CsvTables.Nodes(result));
            Save(into, "finality.csv", CsvTables.Finality(result));
            Save(into, "elections.csv", CsvTables.Elections(result));
            if (result.LastEvents.Count > 0)
            {
                Save(into, EventPage.FileName, HtmlWriter.Page(EventPage.Of(result)));
                Save(into, EventPage.TextFileName, EventPage.Text(result));
            }
            if (result.Operations is { } operations)
                Save(into, "history.txt", operations.History);
            if (result.ProjectionBasis is { } basis)
                Save(into, "projected.yaml", basis.Scenario);
            ChartFiles.Write(Path.Combine(into, "charts"), result, experiment);
            Save(into, "report.html", page);
            Save(into, "summary.json", summary);
        });
    }

    private static void Save(string folder, string name, string content) => File.WriteAllText(Path.Combine(folder, name), content, Utf8);
}
