using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Reports the errors by table. The page also has each measurement with its prediction.</summary>
public static class AccuracyReport
{
    private const string Method =
        "Error: (predicted − measured) / measured. Mean absolute: the mean of the errors without their signs. Bias: the mean with signs. "
        + "Fitted rows were used to choose a cost or setting; held-out rows were not. Compared rows measure something other than the "
        + "scenario describes and are not part of any error.";

    /// <summary>The report of a comparison of predictions with measurements.</summary>
    /// <param name="result">The comparison.</param>
    /// <param name="files">What was written, for the terminal.</param>
    public static Report Of(AccuracyResult result, params IReadOnlyList<Fact> files)
    {
        ArgumentNullException.ThrowIfNull(result);
        return new Report("validation set", AccuracyWords.Sentence(result), result.Caveats)
        {
            Title = "accuracy",
            Subjects = [new(result.Folder), new(result.Version)],
            Lead = [Prose.Beneath(Method)],
            Body = Body(result),
            Summary = Summary(result).Append(new Facts(files)),
            Assets = new PageAssets("capacity.css"),
        };
    }

    private static IEnumerable<Block> Body(AccuracyResult result)
    {
        if (new LiveErrors(result) is { IsEmpty: false } live)
            yield return new Section(live.Table);
        foreach (string failure in result.Failures)
            yield return Prose.Beneath($"Failed: {failure}");
        yield return new Section(Errors(result));
        foreach (IGrouping<string, PredictedRow> table in result.Rows.GroupBy(r => r.Row.Series))
        {
            List<PredictedRow> rows = [.. table];
            var heading = new Heading(
                $"{table.Key}: {Finding(result, table.Key)}", "Error of each prediction; bars to the right: predicted too high");
            yield return new Section(Figure.Of(heading, narrow => ErrorBars.Draw(rows, narrow)), Rows(table.Key, rows));
        }
    }

    /// <summary>One line per table and use, then the errors of drawn designs by metric.</summary>
    private static IEnumerable<Block> Summary(AccuracyResult result)
    {
        const string Gone = "recorded, but its rows are no longer in the validation set; --record removes it";
        IEnumerable<ErrorSummary> shown = result.Errors.Where(e => result.RecordOf(e) is not null || !IsDrawn(result, e));
        yield return new Facts(
        [
            .. shown.Select(e => new Fact(e.Table, $"{AccuracyWords.Use(e.Use),-8}  {Line(result, e)}")),
            .. result.Gone.Select(gone => new Fact(gone.Table, $"{AccuracyWords.Use(gone.Use),-8}  {Gone}")),
        ]);
        if (new LiveErrors(result) is { IsEmpty: false } live)
        {
            yield return ReportTable.Of(live.Table.Columns, live.Table.Rows);
            yield return new Bullets(live.Notes);
        }
        if (result.Failures.Count > 0)
        {
            var failed = new Fact(NumberFormat.Plural(result.Failures.Count, "run"), "failed:") { Details = result.Failures };
            yield return new Facts(failed) { NameWidth = 0 };
        }
    }

    private static string Line(AccuracyResult result, ErrorSummary e) =>
        $"{e.Rows,2} {(e.Rows == 1 ? "row " : "rows")}  mean absolute {AccuracyWords.Plain(e.MeanAbsolute),6}  "
        + $"bias {AccuracyWords.Signed(e.Bias),7}  worst {AccuracyWords.Signed(e.Worst),7} ({e.WorstRow})  "
        + AccuracyWords.Verdict(result, e);

    private static bool IsDrawn(AccuracyResult result, ErrorSummary error) =>
        result.Rows.Any(r => r.Row.IsDrawn && r.Row.Series == error.Table);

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
