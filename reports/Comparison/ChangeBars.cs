using Aurigraph.Reports.Charts;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison;

/// <summary>Draws the relative changes of exact figures as bars from zero.</summary>
internal static class ChangeBars
{
    private const int RowsMax = 16;

    /// <summary>Returns the drawing. If nothing changed, a sentence says so for both widths, in place of the wide drawing.</summary>
    public static string Draw(ResultComparison comparison, bool narrow)
    {
        List<ComparedFigure> rows = [.. comparison.Figures.Where(f => f.IsExact && f.Relative is { } change && change != 0).Take(RowsMax)];
        if (rows.Count == 0)
        {
            string subject = comparison.Figures.All(f => f.IsExact) ? "Nothing" : "No exact figure";
            return narrow ? "" : $"<p class=\"muted\">{subject} changed.</p>\n";
        }
        string finding = string.Join("; ", rows.Select(r => $"{r.Name} {r.Change}")) + ".";
        return SignedBars.Draw([.. rows.Select(Bar)], NumberFormat.Change, finding, narrow).ToString();
    }

    private static SignedBars.Row Bar(ComparedFigure figure)
    {
        double change = figure.Relative!.Value;
        return new(figure.Name, change, double.IsFinite(change) ? NumberFormat.Change(change) : figure.Change, change < 0 ? "f2" : "f1");
    }
}
