using Aurigraph.Capacity.Accuracy;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Says what a ledger of live runs means for a projection.</summary>
public static class LedgerWords
{
    /// <summary>That a design is far outside the validated range, without a subject and a full stop.</summary>
    /// <param name="figures">What is outside.</param>
    public static string Outside(string figures) => $"far outside the validated range, so its error is unknown: {figures}";

    /// <summary>What is untested about the design of a run, without a subject and a full stop; null if nothing is.</summary>
    internal static string? Untested(RunResult result)
    {
        if (result.OutsideValidated is { } figures)
            return Outside(figures);
        bool isLarge = result.ModelIntervals.Count > 0 && ErrorLedger.Shipped.Range is { } range && range.IsFarAbove(result.Nodes.Count);
        return isLarge ? "so large that only its CPU time and memory are validated, by live runs in slow motion" : null;
    }

    /// <summary>The mean absolute error of each metric, and the designs that it was measured on.</summary>
    internal static string Errors(ErrorLedger ledger) =>
        ledger.Range is not { } range ? $"not measured; run `{ProgramName.Text} accuracy --live`"
        : string.Join(", ", ledger.Metrics.Select(m => $"{m.Metric.Words} {AccuracyWords.Plain(m.MeanAbsolute)}"))
            + $"; means over {NumberFormat.Plural(ledger.Designs, "live design")} of up to {NumberFormat.Count(range.Most.Nodes)} nodes"
            + (ledger.ScaleModels is { } scaled ? $". Larger networks ran only in slow motion: {Errors(scaled)}" : "");

    /// <summary>A sentence on what the interval of a knee includes, after a space; empty if it lacks the model's error.</summary>
    internal static string InKnee(ErrorLedger? ledger) => ledger?.FactorsOf(LedgerMetric.Throughput) is not { } error ? ""
        : FormattableString.Invariant(
            $" Intervals and samples include the error of the model: live runs commit {error.Low:0.00} to {error.High:0.00} times ")
            + "the projected highest throughput (90 %).";
}
