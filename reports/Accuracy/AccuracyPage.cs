using System.Text;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Renders accuracy.html, which shows the errors by table and each measurement with its prediction: a single file without
/// scripts.</summary>
public static class AccuracyPage
{
    private const string Method =
        "Error: (predicted − measured) / measured. Mean absolute: the mean of the errors without their signs. Bias: the mean with signs. "
        + "Fitted rows were used to choose a cost or setting; held-out rows were not. Compared rows measure something other than the "
        + "scenario describes and are not part of any error.";

    /// <summary>The page as text. Equal input gives equal text.</summary>
    public static string Render(AccuracyResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        StringBuilder html = new();
        PageFrame.Open(html, "accuracy", ["page.css", "capacity.css"]);
        html.Append("<header><span><b>Aurigraph.Sim</b> accuracy ledger</span><span>").Append(Html.Escape(result.Folder))
            .Append("</span><span>").Append(Html.Escape(result.Version)).Append("</span></header>\n");
        html.Append("<main>\n<h1 class=\"verdict\">").Append(Html.Escape(AccuracyWords.Sentence(result)))
            .Append("</h1>\n<p class=\"beneath\">").Append(Html.Escape(Method)).Append("</p>\n");
        if (new LiveErrors(result) is { IsEmpty: false } live)
            html.Append("<section>\n").Append(TableHtml.Render(live.Table)).Append("</section>\n");
        foreach (string failure in result.Failures)
            html.Append("<p class=\"beneath\">Failed: ").Append(Html.Escape(failure)).Append("</p>\n");
        html.Append("<section>\n").Append(TableHtml.Render(Errors(result))).Append("</section>\n");
        foreach (IGrouping<string, PredictedRow> table in result.Rows.GroupBy(r => r.Row.Series))
        {
            List<PredictedRow> rows = [.. table];
            html.Append("<section>\n<figure>\n").Append(Html.Heading($"{table.Key}: {Finding(result, table.Key)}",
                "Error of each prediction; bars to the right: predicted too high"))
                .Append(ErrorBars.Draw(rows, narrow: false)).Append(ErrorBars.Draw(rows, narrow: true)).Append("</figure>\n")
                .Append(TableHtml.Render(Rows(table.Key, rows))).Append("</section>\n");
        }
        html.Append("</main>\n");
        PageFrame.Close(html);
        return html.ToString();
    }

    private static string Finding(AccuracyResult result, string table)
    {
        string[] parts = [.. result.Errors.Where(e => e.Table == table)
            .Select(e => $"{AccuracyWords.Use(e.Use)} off by {AccuracyWords.Plain(e.MeanAbsolute)}")];
        return parts.Length == 0 ? "compared only" : string.Join(", ", parts);
    }

    private static ReportTable Errors(AccuracyResult result) => new("errors", result.Holds ? "No table is worse than its record"
        : "A table is worse than its record, or has other rows", "Errors relative to the measured value",
        [new("Table", ColumnKind.Head), new("Rows"), new("Number", ColumnKind.Number), new("Mean absolute", ColumnKind.Strong),
         new("Bias", ColumnKind.Number), new("Worst", ColumnKind.Number), new("Worst row"), new("Compared with the record")],
        [.. result.Errors.Select(e => new[]
        {
            e.Table, AccuracyWords.Use(e.Use), NumberFormat.Count(e.Rows), AccuracyWords.Plain(e.MeanAbsolute),
            AccuracyWords.Signed(e.Bias), AccuracyWords.Signed(e.Worst), e.WorstRow, AccuracyWords.Verdict(result, e),
        })]);

    private static ReportTable Rows(string table, List<PredictedRow> rows) => new($"rows-{table}",
        $"{NumberFormat.Plural(rows.Count, "measurement")}", "Measured and predicted values, and the source of the measurement",
        [new("Row", ColumnKind.Head), new("Use"), new("Metric", ColumnKind.Code), new("Measured", ColumnKind.Number),
         new("Predicted", ColumnKind.Strong), new("Error", ColumnKind.Number), new("Source")],
        [.. rows.Select(r => new[]
        {
            r.Row.Id, AccuracyWords.Use(r.Row.Use), r.Row.Metric, AccuracyWords.Figure(r.Row.Measured, r.Row.Unit),
            AccuracyWords.Figure(r.Predicted, r.Row.Unit), AccuracyWords.Signed(r.Error),
            r.Row.Source + (r.Row.ReadingError is { } off ? $"; read to {NumberFormat.Percent(off)}" : "")
                + (r.Row.Note.Length > 0 ? $". {r.Row.Note}" : ""),
        })]);
}
