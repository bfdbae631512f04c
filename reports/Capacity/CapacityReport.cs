using System.Text;
using System.Text.Json.Nodes;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Capacity;

/// <summary>Writes all files of a capacity study: capacity.json, report.html, report.md with the same contents, CSV tables and
/// charts.</summary>
public static class CapacityReport
{
    private const string Marker = "capacity.json";
    private const int LabelsMax = 4;
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>The report of a study.</summary>
    /// <param name="study">The study.</param>
    /// <param name="options">Information that the study does not contain; optional.</param>
    public static Report Of(CapacityStudy study, CapacityReportOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(study);
        var view = StudyView.Of(study, options ?? CapacityReportOptions.Default);
        string[] labels = [.. view.Experiments.Select(e => ScenarioLabel.Long(e.Name))];
        return new Report("capacity report", NamedApplication.After(Headline.Of(view), [.. view.Experiments]), view.Caveats)
        {
            Title = $"Capacity: {string.Join(", ", labels.Take(LabelsMax))}{(labels.Length > LabelsMax ? " and more" : "")}",
            Subjects = CapacityPage.Subjects(view),
            Date = view.Options.Date,
            Lead = CapacityPage.Lead(view),
            Body = CapacityPage.Body(view),
            Summary = CapacitySummary.Of(view),
            Assets = new PageAssets("capacity.css"),
        };
    }

    /// <summary>What the knees alone say, for a study that is still running.</summary>
    /// <param name="study">The study so far. At least one of its scenarios has a knee or an estimate.</param>
    public static string EarlyVerdict(CapacityStudy study) => Headline.FromLoads(study);

    /// <summary>One row of the table of cases as a sentence, for a study that is still running.</summary>
    public static string EarlyCase(StudyCase row) => CaseWords.Sentence(row);

    /// <summary>One step towards the planned load as a sentence, for a study that is still running.</summary>
    public static string EarlyStep(StepToTarget step) => StepWords.Sentence(step);

    /// <summary>What the name of a design adds to that of its scenario.</summary>
    /// <param name="step">The kind of its step; null for the best settings.</param>
    public static string SuffixOf(StepKind? step) => step switch { null => "best", StepKind.Division => "divided", _ => "upgraded" };

    /// <summary>Checks before a study that its report can be written. Creates the parent of the folder and leaves no other
    /// traces.</summary>
    /// <exception cref="ReportFolderException">The report cannot be written. The message names the folder and the remedy.</exception>
    public static void EnsureWritable(string folder) => ReportFolder.EnsureWritable(folder, Marker);

    /// <summary>The folder for the report of a study. A study that finished no scenario does not replace one that did; it gets the
    /// folder <c>incomplete</c> inside that one.</summary>
    /// <param name="study">The study.</param>
    /// <param name="folder">The folder that the user named.</param>
    public static string FolderFor(CapacityStudy study, string folder)
    {
        ArgumentNullException.ThrowIfNull(study);
        return study.Scenarios.Count == 0 && HasFinishedScenarios(folder) ? Path.Combine(folder, "incomplete") : folder;
    }

    /// <summary>Writes all files to a temporary folder, which then replaces the target, like <see cref="RunReport.Write"/>.</summary>
    /// <param name="study">The study.</param>
    /// <param name="folder">The folder of the study. An earlier study in it is replaced completely.</param>
    /// <param name="options">Information that the study does not contain; optional.</param>
    /// <exception cref="ReportFolderException">The folder cannot be written, or contains something other than a capacity study.</exception>
    public static void Write(CapacityStudy study, string folder, CapacityReportOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(study);
        options ??= CapacityReportOptions.Default;
        var view = StudyView.Of(study, options);
        string document = CapacityDocument.Text(study, options.Live);
        Report report = Of(study, options);
        string page = HtmlWriter.Page(report), twin = MarkdownWriter.Text(report);
        ReportFolder.Replace(folder, into =>
        {
            foreach ((string name, string content) in CapacityCsv.Files(study))
                Text(into, name, content);
            // Without a finished scenario, a chart would say that no load was sustained.
            if (study.Scenarios.Count > 0)
                CapacityCharts.Write(Path.Combine(into, "charts"), view);
            foreach ((string name, string content) in Designs(study))
                Text(into, name, content);
            Text(into, "report.md", twin);
            Text(into, "report.html", page);
            Text(into, Marker, document);
        }, Marker);
    }

    /// <summary>The scenarios of the best settings, the steps and the cases, and the design on other hardware with its page.</summary>
    private static IEnumerable<(string Name, string Content)> Designs(CapacityStudy study)
    {
        foreach (ScenarioCapacity tuned in study.Scenarios.Where(s => s.Tuned?.ScenarioText is not null))
            yield return (SettingsWords.FileOf(tuned.Name), tuned.Tuned!.ScenarioText!);
        foreach (StepToTarget step in study.Steps.Where(step => step.Design.ScenarioText is not null))
            yield return (StepWords.FileOf(step), step.Design.ScenarioText!);
        foreach (CaseFile file in study.Cases.SelectMany(row => row.Files))
            yield return (file.Name, file.Text);
        if (study.SearchedScenario is { } scenario)
            yield return (Recommendation.FileName, scenario);
        if (study.Search is { } search)
        {
            string target = $"{DesignWords.Rate(TracePeak.Rate(search.Scenario.Workload))}, {study.ServiceLevel}";
            yield return (OtherHardware.PageName, HtmlWriter.Page(PlanReport.Of(search, target)));
        }
    }

    private static bool HasFinishedScenarios(string folder)
    {
        string file = Path.Combine(folder, Marker);
        try
        {
            return File.Exists(file) && ResultFile.Read(file).Document["scenarios"] is JsonArray { Count: > 0 };
        }
        catch (ResultFileException)
        {
            return true; // It may be the report of another release, so it is kept.
        }
    }

    private static void Text(string folder, string name, string content) => File.WriteAllText(Path.Combine(folder, name), content, Utf8);
}
