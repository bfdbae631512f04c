using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Writes accuracy.csv, with one row per measurement. A text that a spreadsheet would run as a formula is prefixed with an
/// apostrophe.</summary>
public static class AccuracyCsv
{
    private static readonly string[] Columns =
        ["table", "row", "use", "metric", "unit", "measured", "predicted", "error", "scenario", "set", "source"];

    /// <summary>The file as text.</summary>
    public static string Text(AccuracyResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        return Csv.Text(Columns, result.Rows.Select(r => new object?[]
        {
            r.Row.Table, r.Row.Id, AccuracyDocument.Word(r.Row.Use), r.Row.Metric, r.Row.Unit, r.Row.Measured, r.Predicted, r.Error,
            r.Row.Scenario, string.Join("; ", r.Row.Set), r.Row.Source,
        }), decimals: 6);
    }
}
