using Aurigraph.Reports.Text;

namespace Aurigraph.Reports.Comparison;

/// <summary>Formats a comparison for the terminal.</summary>
public static class ComparisonText
{
    /// <summary>Returns the lines, without line feeds. Text from files may contain control characters, which the caller must
    /// remove.</summary>
    public static IReadOnlyList<string> Lines(ResultComparison comparison, IReadOnlyList<ChangeOutcome> outcomes)
    {
        ArgumentNullException.ThrowIfNull(comparison);
        ArgumentNullException.ThrowIfNull(outcomes);
        List<string> lines = [ComparisonPage.Sentence(comparison), $"  A  {comparison.A.Path}", $"  B  {comparison.B.Path}"];
        lines.AddRange(comparison.Notes.Select(n => $"  note: {n}"));
        string[][] rows =
        [
            ["metric", "A", "B", "change", comparison.HasNoise ? "noise" : ""],
            .. comparison.Figures.Select(f => new[] { f.Name, f.TextA, f.TextB, f.Change, f.NoiseText }),
        ];
        lines.AddRange(TextTable.Lines("lrrrr", rows, indent: 2));
        lines.Add(ComparisonPage.AlikeText(comparison));
        lines.Add($"  {SeedNoise.Source(comparison)}");
        lines.AddRange(comparison.Words.Select(w => w.A == w.B ? $"  {w.Name}: {w.A} in both" : $"  {w.Name}: {w.A} in A; {w.B} in B"));
        lines.AddRange(outcomes.Select(o => $"  {(o.Applies ? "FAIL" : "ok  ")}  {o.Rule.Expression}: {o.Text}"));
        return lines;
    }
}
