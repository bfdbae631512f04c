using Aurigraph.Capacity.Accuracy;
using Aurigraph.Units;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Says what a ledger of live runs means for a projection.</summary>
public static class LedgerWords
{
    /// <summary>That a design is far outside the validated range, without a subject and a full stop.</summary>
    /// <param name="figures">What is outside.</param>
    public static string Outside(string figures) => $"far outside the validated range, so its error is unknown: {figures}";

    /// <summary>The mean absolute error of each metric, and the designs that it was measured on.</summary>
    internal static string Errors(ErrorLedger ledger) =>
        ledger.Range is not { } range ? $"not measured; run `{ProgramName.Text} accuracy --live`"
        : string.Join(", ", ledger.Metrics.Select(m => $"{m.Metric.Words} {AccuracyWords.Plain(m.MeanAbsolute)}"))
            + $"; means over {NumberFormat.Plural(ledger.Designs, "live design")} of up to {NumberFormat.Count(range.Most.Nodes)} nodes";

    /// <summary>A sentence on what the interval of a knee includes, after a space; empty if it lacks the model's error.</summary>
    internal static string InKnee(ErrorLedger? ledger) => ledger?.FactorsOf(LedgerMetric.Throughput) is not { } error ? ""
        : FormattableString.Invariant(
            $" Intervals and samples include the error of the model: live runs commit {error.Low:0.00} to {error.High:0.00} times ")
            + "the projected highest throughput (90 %).";
}
