using Aurigraph.Conformance.Comparison;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Reports;

/// <summary>Formats outcomes as text: one line per file, followed by its differences.</summary>
public static class TextReport
{
    /// <summary>Most characters that are shown of a line of a transcript.</summary>
    private const int LineMax = 500;

    /// <summary>Returns the lines for one file.</summary>
    public static IEnumerable<string> Lines(FileOutcome outcome)
    {
        ArgumentNullException.ThrowIfNull(outcome);
        string levels = string.Join(", ", Enum.GetValues<Level>()
            .Where(level => outcome.Totals(level).Total > 0)
            .Select(level => Count(level, outcome.Totals(level))));
        string verdict = outcome.Differs ? "differs" : outcome.Passes ? "pass" : "unsupported";
        yield return $"{outcome.File}: {verdict}; {(levels.Length == 0 ? "no directives" : levels)}";
        if (outcome.IgnoredFields.Count > 0)
        {
            yield return $"{outcome.File}: note: these fields are ignored, since the core has none: " +
                string.Join(", ", outcome.IgnoredFields);
        }
        foreach (DirectiveOutcome? failed in outcome.Directives.Where(d => d.Verdict != Verdict.Pass))
        {
            string what = failed.Verdict == Verdict.Differs ? "differs" : "unsupported";
            string command = PrintableText.Short(failed.Directive.Text, LineMax);
            yield return $"{outcome.File}:{failed.Directive.Line}: {command}: {what} ({Name(failed.Answer.Level)})";
            foreach (string line in failed.Differences)
                yield return $"    {PrintableText.Short(line, LineMax)}";
        }
    }

    /// <summary>Returns the summary line for all files.</summary>
    public static string Summary(IReadOnlyCollection<FileOutcome> outcomes)
    {
        ArgumentNullException.ThrowIfNull(outcomes);
        string levels = string.Join(
            ", ", Enum.GetValues<Level>().Select(level => Count(level, Sum(outcomes.Select(o => o.Totals(level))))));
        return $"{outcomes.Count(o => o.Passes)} of {Counted.With(outcomes.Count, "file", "passes", "pass")}; {levels}";
    }

    internal static string Name(Level level) => level switch
    {
        Level.Pure => "pure",
        Level.State => "state",
        _ => "messages",
    };

    private static LevelTotals Sum(IEnumerable<LevelTotals> totals) =>
        totals.Aggregate(
            default(LevelTotals), (a, b) => new LevelTotals(a.Pass + b.Pass, a.Total + b.Total, a.Unsupported + b.Unsupported));

    private static string Count(Level level, LevelTotals totals) =>
        $"{Name(level)} {totals.Pass}/{totals.Total}{(totals.Unsupported > 0 ? $" ({totals.Unsupported} unsupported)" : "")}";
}
