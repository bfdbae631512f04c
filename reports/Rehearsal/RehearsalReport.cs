using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Rehearsal;

/// <summary>Writes all files of a rehearsal: rehearsal.json, and rehearsal.md and rehearsal.html with the same contents for
/// readers.</summary>
public static class RehearsalReport
{
    /// <summary>The file that identifies the folder of a rehearsal.</summary>
    public const string Marker = "rehearsal.json";

    private const string Page = "rehearsal.html";
    private const int TextMax = 135;
    private const int ViolationsMax = 2;

    /// <summary>Checks before a rehearsal that its report can be written.</summary>
    /// <exception cref="ReportFolderException">The report cannot be written.</exception>
    public static void EnsureWritable(string folder) => ResultFolder.EnsureWritable(folder, Marker);

    /// <summary>Writes all files to a temporary folder, which then replaces the target.</summary>
    /// <exception cref="ReportFolderException">The folder cannot be written, or contains something other than a rehearsal.</exception>
    public static void Write(string folder, RehearsalResult rehearsal)
    {
        Report report = Of(rehearsal, folder);
        ResultFolder.Write(folder, Marker,
            [(Page, HtmlWriter.Page(report)), ("rehearsal.md", MarkdownWriter.Text(report)), (Marker, RehearsalDocument.Text(rehearsal))]);
    }

    /// <summary>The report of a rehearsal. A terminal has one line per step; what failed is never cut off.</summary>
    /// <param name="rehearsal">The result.</param>
    /// <param name="folder">The folder of its files.</param>
    public static Report Of(RehearsalResult rehearsal, string folder)
    {
        ArgumentNullException.ThrowIfNull(rehearsal);
        return new Report("rehearsal", rehearsal.Sentence, rehearsal.Caveats)
        {
            Title = $"Rehearsal of {rehearsal.Scenario}",
            Subjects = [new(rehearsal.Scenario), new(rehearsal.Mode), new($"seed {rehearsal.Seed}")],
            Lead = [Prose.Beneath(Beneath(rehearsal))],
            Body = RehearsalTables.Of(rehearsal).Select(table => new Section(table)),
            Summary = Summary(rehearsal, folder),
            Assets = new PageAssets("capacity.css"),
        };
    }

    private static IEnumerable<Block> Summary(RehearsalResult rehearsal, string folder)
    {
        yield return ReportTable.Of([new(""), new(""), new(""), new("")], rehearsal.Steps.Select(Row));
        if (rehearsal.Growth is { } growth)
        {
            string process = rehearsal.Mode == "live" ? ", with all nodes in one process" : "";
            yield return Prose.Note($"growth One run per size{process}; the new voter joins under load.");
            yield return Prose.Note($"growth {growth.From} to {growth.To}: {growth.Sentence}");
        }
        foreach (string violation in rehearsal.Violations.Take(ViolationsMax))
            yield return Prose.Note($"SAFETY VIOLATION: {violation}");
        yield return new Prose($"Report: {Path.Combine(folder, Page)}");
    }

    private static string[] Row(RehearsalStep step)
    {
        string kind = step.Kind == StepKind.Phase ? "phase" : "test";
        if (step.Verdict == StepVerdict.Failed)
            return [kind, step.Name, "FAILED", step.Text];
        string text = step.Text.Length <= TextMax ? step.Text : $"{step.Text[..(TextMax - 1)]}…";
        return [kind, step.Name, RehearsalTables.Word(step.Verdict), text];
    }

    private static string Beneath(RehearsalResult rehearsal)
    {
        IEnumerable<string> failed = rehearsal.Steps.Where(s => s.Verdict == StepVerdict.Failed && s.Name != "summary")
            .Select(s => $"{s.Name}: {s.Text}");
        IEnumerable<string> grown = rehearsal.Growth is { } growth ? [growth.Sentence] : [];
        string text = string.Join(' ', rehearsal.Violations.Concat(failed).Concat(grown).Select(s => s.TrimEnd('.') + "."));
        return text.Length > 0 ? text : "All steps that ran have passed.";
    }
}
