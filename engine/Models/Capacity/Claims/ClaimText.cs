using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims;

/// <summary>Formats figures of claims for sentences and tables.</summary>
internal static class ClaimText
{
    /// <summary>A figure with its unit: "1.0M TPS", "120 ms", "76.8 MB", "+29 %", "128 cores".</summary>
    public static string Of(double? value, MetricUnit unit, string noun, bool isChange = false)
    {
        if (value is not { } number || !double.IsFinite(number))
            return NumberFormat.Nothing;
        string text = unit switch
        {
            MetricUnit.Milliseconds => NumberFormat.Milliseconds(number),
            MetricUnit.Bytes => NumberFormat.Megabytes(number),
            MetricUnit.BytesPerSecond => $"{NumberFormat.Megabytes(number)}/s",
            MetricUnit.Ratio => isChange ? NumberFormat.Change(number) : NumberFormat.Percent(number),
            MetricUnit.Rate => NumberFormat.Short(number),
            _ => number >= 10_000 && noun.Length == 0 ? NumberFormat.Short(number) : NumberFormat.Number(number),
        };
        return noun.Length == 0 ? text : $"{text} {noun}";
    }

    /// <summary>"60K (45K to 75K) TPS", or "60K TPS" without an interval.</summary>
    public static string Interval(double value, double? low, double? high) => low is { } from && high is { } to
        ? $"{NumberFormat.Short(value)} ({NumberFormat.Range(from, to)}) TPS" : $"{NumberFormat.Short(value)} TPS";
}
