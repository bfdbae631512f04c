using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Thresholds;

/// <summary>Formats the value of a metric in its unit.</summary>
internal static class MetricText
{
    /// <summary>Formats a value, for example "183K TPS", "143 ms", "73.2 MB", "97 %", "0".</summary>
    public static string Format(string metric, double? value)
    {
        if (value is not { } number || !double.IsFinite(number))
            return NumberFormat.Nothing;
        return MetricTable.UnitOf(metric) switch
        {
            MetricUnit.Rate => NumberFormat.Short(number) + " TPS",
            MetricUnit.Bytes => NumberFormat.BytesNearLimit(number),
            MetricUnit.BytesPerSecond => NumberFormat.BytesNearLimit(number) + "/s",
            MetricUnit.Ratio => NumberFormat.Percent(number),
            MetricUnit.Milliseconds when Math.Abs(number) < 1 && metric.EndsWith("TransactionMs", StringComparison.Ordinal) =>
                NumberFormat.Short(number * 1e3) + " us",
            MetricUnit.Milliseconds => NumberFormat.Milliseconds(number),
            _ when metric.Contains("PerHour", StringComparison.Ordinal) => NumberFormat.Short(number) + " per hour",
            _ => number == Math.Round(number) ? NumberFormat.Count(number) : NumberFormat.Short(number),
        };
    }
}
