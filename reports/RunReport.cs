using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports;

/// <summary>Writes all files of a run: summary.json, scenario.yaml, the CSV tables, report.html and the charts. Adds history.txt if
/// clients used the key-value store, projected.yaml after a projection, and events.html and events.txt if the run went
/// wrong.</summary>
public static class RunReport
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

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
        string page = RunPage.Html(result, experiment, resolvedYaml, options ?? RunReportOptions.Default);
        ReportFolder.Replace(folder, into =>
        {
            Text(into, "scenario.yaml", resolvedYaml.Length == 0 ? "\n" : resolvedYaml);
            Text(into, "timeline.csv", CsvTables.Timeline(result));
            Text(into, "resources.csv", CsvTables.Resources(result));
            Text(into, "nodes.csv", CsvTables.Nodes(result));
            Text(into, "finality.csv", CsvTables.Finality(result));
            Text(into, "elections.csv", CsvTables.Elections(result));
            if (result.LastEvents.Count > 0)
            {
                Text(into, EventPage.FileName, EventPage.Html(result));
                Text(into, EventPage.TextFileName, EventPage.Text(result));
            }
            if (result.Operations is { } operations)
                Text(into, "history.txt", operations.History);
            if (result.ProjectionBasis is { } basis)
                Text(into, "projected.yaml", basis.Scenario);
            ChartFiles.Write(Path.Combine(into, "charts"), result, experiment);
            Text(into, "report.html", page);
            Text(into, "summary.json", summary);
        });
    }

    private static void Text(string folder, string name, string content) => File.WriteAllText(Path.Combine(folder, name), content, Utf8);
}
