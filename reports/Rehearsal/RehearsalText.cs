using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Rehearsal;

/// <summary>Formats a rehearsal for a terminal: one line per step, at most 24 lines. What failed is never cut off.</summary>
public static class RehearsalText
{
    private const int WidthMax = 170;
    private const int ViolationsMax = 2;

    /// <summary>Returns the lines.</summary>
    /// <param name="rehearsal">The result.</param>
    /// <param name="report">Path of the report.</param>
    public static IEnumerable<string> Lines(RehearsalResult rehearsal, string report)
    {
        ArgumentNullException.ThrowIfNull(rehearsal);
        return Steps(rehearsal).Append($"Report: {report}");
    }

    private static IEnumerable<string> Steps(RehearsalResult rehearsal)
    {
        yield return rehearsal.Sentence;
        IEnumerable<string[]> rows = rehearsal.Steps.Select(step =>
            new[] { step.Kind == StepKind.Phase ? "phase" : "test", step.Name, Word(step.Verdict), step.Text });
        foreach ((string line, RehearsalStep step) in TextTable.Lines("llll", rows, indent: 2).Zip(rehearsal.Steps))
            yield return step.Verdict == StepVerdict.Failed ? line : Cut(line);
        if (rehearsal.Growth is { } growth)
        {
            yield return $"  growth One run per size{(rehearsal.Mode == "live" ? ", with all nodes in one process" : "")}; " +
                "the new voter joins under load.";
            yield return PrintableText.Of($"  growth {growth.From} to {growth.To}: {growth.Sentence}");
        }
        foreach (string violation in rehearsal.Violations.Take(ViolationsMax))
            yield return PrintableText.Of($"  SAFETY VIOLATION: {violation}");
    }

    private static string Word(StepVerdict verdict) =>
        verdict switch { StepVerdict.Passed => "passed", StepVerdict.Failed => "FAILED", _ => "skipped" };

    private static string Cut(string line) => PrintableText.Of(line.Length <= WidthMax ? line : $"{line[..(WidthMax - 1)]}…");
}
