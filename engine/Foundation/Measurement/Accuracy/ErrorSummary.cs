namespace Aurigraph.Measurement.Accuracy;

/// <summary>The errors of a table's predictions, over its rows of one use. Errors are relative to the measured values.</summary>
/// <param name="Table">The table, as <see cref="MeasuredRow.Series"/> names it.</param>
/// <param name="Use">Whether the rows are fitted or held out.</param>
/// <param name="Rows">Number of rows; at least 1.</param>
/// <param name="MeanAbsolute">Mean of the absolute errors.</param>
/// <param name="Bias">Mean of the signed errors; above 0 if predictions are too high on average.</param>
/// <param name="Worst">The error that is furthest from 0.</param>
/// <param name="WorstRow">The row with that error.</param>
public sealed record ErrorSummary(string Table, RowUse Use, int Rows, double MeanAbsolute, double Bias, double Worst, string WorstRow)
{
    /// <summary>Summarises rows by table and use, in their order. Leaves out rows that are only compared.</summary>
    public static IReadOnlyList<ErrorSummary> Of(IReadOnlyList<PredictedRow> rows)
    {
        ArgumentNullException.ThrowIfNull(rows);
        return [.. rows.Where(r => r.Row.Use != RowUse.Compared).GroupBy(r => (r.Row.Series, r.Row.Use)).Select(g =>
        {
            PredictedRow worst = g.MaxBy(r => Math.Abs(r.Error))!;
            return new ErrorSummary(
                g.Key.Series, g.Key.Use, g.Count(), g.Average(r => Math.Abs(r.Error)), g.Average(r => r.Error), worst.Error, worst.Row.Id);
        })];
    }
}
