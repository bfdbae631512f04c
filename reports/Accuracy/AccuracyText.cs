using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Formats the accuracy of a ledger for the terminal.</summary>
public static class AccuracyText
{
    /// <summary>The finding, then one line per table and use, then the errors of drawn designs by metric.</summary>
    public static IEnumerable<string> Lines(AccuracyResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        yield return AccuracyWords.Sentence(result);
        int width = result.Errors.Select(e => e.Table.Length).DefaultIfEmpty(0).Max();
        foreach (ErrorSummary e in result.Errors.Where(e => result.RecordOf(e) is not null || !IsDrawn(result, e)))
        {
            yield return $"  {e.Table.PadRight(width)}  {AccuracyWords.Use(e.Use),-8}  {e.Rows,2} {(e.Rows == 1 ? "row " : "rows")}  mean "
                + $"absolute {AccuracyWords.Plain(e.MeanAbsolute),6}  bias {AccuracyWords.Signed(e.Bias),7}"
                + $"  worst {AccuracyWords.Signed(e.Worst),7} ({e.WorstRow})  {AccuracyWords.Verdict(result, e)}";
        }
        foreach (RecordedError gone in result.Gone)
            yield return $"  {gone.Table.PadRight(width)}  {AccuracyWords.Use(gone.Use),-8}  recorded, but its rows are no longer in the "
                + "ledger; --record removes it";
        foreach (string line in Live(new LiveErrors(result)))
            yield return line;
        if (result.Failures.Count > 0)
            yield return $"  {NumberFormat.Plural(result.Failures.Count, "run")} failed:";
        foreach (string failure in result.Failures)
            yield return $"    {failure}";
    }

    private static bool IsDrawn(AccuracyResult result, ErrorSummary error) =>
        result.Rows.Any(r => r.Row.IsDrawn && r.Row.Series == error.Table);

    private static IEnumerable<string> Live(LiveErrors errors)
    {
        if (errors.IsEmpty)
            return [];
        ReportTable table = errors.Table;
        return [.. TextTable.Lines("lrrrrrrr", [[.. table.Columns.Select(c => c.Name)], .. table.Rows], 2),
            .. errors.Notes.Select(note => $"  {note}")];
    }
}
