using System.Globalization;
using Aurigraph.Capacity.Accuracy;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Formats figures and verdicts of an accuracy ledger.</summary>
internal static class AccuracyWords
{
    /// <summary>The use of a row as text: "held out".</summary>
    public static string Use(RowUse use) => use switch { RowUse.Fitted => "fitted", RowUse.HeldOut => "held out", _ => "compared" };

    /// <summary>An error with its sign: "+4.1 %", "−12 %".</summary>
    public static string Signed(double share)
    {
        string text = Plain(Math.Abs(share));
        return share < 0 && text != "0.0 %" ? "−" + text : "+" + text;
    }

    /// <summary>An error without a sign: "4.1 %", "12 %".</summary>
    public static string Plain(double share) => (share * 100).ToString(share < 0.0995 ? "0.0" : "#,0", CultureInfo.InvariantCulture) + " %";

    /// <summary>A figure with its unit.</summary>
    public static string Figure(double? value, string unit) => value is not { } number ? NumberFormat.Nothing : unit switch
    {
        "ms" => NumberFormat.Milliseconds(number),
        "/s" => NumberFormat.Count(number) + "/s",
        "B" => NumberFormat.Bytes(number),
        "B/s" => NumberFormat.ByteRate(number),
        _ => number.ToString("0.####", CultureInfo.InvariantCulture),
    };

    /// <summary>How an error compares with its record, and what to do.</summary>
    public static string Verdict(AccuracyResult result, ErrorSummary error) => result.ChangeOf(error) switch
    {
        ErrorChange.Same => "as recorded",
        ErrorChange.Better => $"better than the recorded {Plain(result.RecordOf(error)!.MeanAbsolute)}; --record saves it",
        ErrorChange.Worse => $"worse than the recorded {Plain(result.RecordOf(error)!.MeanAbsolute)}",
        ErrorChange.OtherRows =>
            $"recorded over {NumberFormat.Plural(result.RecordOf(error)!.Rows, "row")}; check what changed, then use --record",
        _ => "not recorded; --record saves it",
    };

    /// <summary>The finding in one sentence.</summary>
    public static string Sentence(AccuracyResult result)
    {
        List<ErrorSummary> heldOut = [.. result.Errors.Where(e => e.Use == RowUse.HeldOut)];
        if (heldOut.Count == 0)
            return "No measurement is held out, so the error of predictions is unknown.";
        if (result.Rows.All(r => r.Row.IsDrawn) && MetricError.Of(result.Rows) is [_, ..] metrics)
        {
            MetricError least = metrics.MinBy(m => m.MeanAbsolute)!, most = metrics.MaxBy(m => m.MeanAbsolute)!;
            return $"Projections of {NumberFormat.Plural(result.Rows.DistinctBy(r => r.Row.Scenario).Count(), "design")} without a pilot "
                + $"are off by {Plain(least.MeanAbsolute)} ({least.Metric.Words}) to {Plain(most.MeanAbsolute)} ({most.Metric.Words}) "
                + "on average.";
        }
        ErrorSummary best = heldOut.MinBy(e => e.MeanAbsolute)!, worst = heldOut.MaxBy(e => e.MeanAbsolute)!;
        string span = heldOut.Count == 1 ? $"off by {Plain(best.MeanAbsolute)} on average"
            : $"off by {Plain(best.MeanAbsolute)} ({best.Table}) to {Plain(worst.MeanAbsolute)} ({worst.Table}) on average, table by table";
        string rows = NumberFormat.Plural(heldOut.Sum(e => e.Rows), "held-out measurement", "held-out measurements");
        return $"Predictions of {rows} are {span}.";
    }
}
