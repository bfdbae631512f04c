using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Validation;

/// <summary>The metrics that a measurement can be compared with, and their units.</summary>
internal static class MeasurementUnits
{
    private static readonly IReadOnlyList<string> ElectionMetrics = ["min", "mean", "max", "p50", "p90", "p99", "splitVoteRate"];

    /// <summary>The unit of a metric. Returns null and sets the error if there is no such metric.</summary>
    public static MetricUnit? Of(string metric, bool isOfElections, out string? error)
    {
        error = null;
        if (isOfElections)
        {
            if (metric == "splitVoteRate")
                return MetricUnit.Ratio;
            if (metric is "min" or "mean" or "max"
                || (metric is ['p', .. var percent]
                && int.TryParse(percent, NumberStyles.None, CultureInfo.InvariantCulture, out int number) && number is >= 1 and <= 100))
                return MetricUnit.Milliseconds;
            error = $"`{Yaml.ScalarNode.Shorten(metric)}` is not a metric of the election " +
                $"study{NearestName.Hint(metric, ElectionMetrics)} ({NearestName.List(ElectionMetrics)}, " +
                "and other percentiles from `p1` to `p100`)";
            return null;
        }
        if (MetricTable.Find(metric) is { } found)
            return found.Metric.Unit;
        error = MetricTable.Fault(metric);
        return null;
    }

    /// <summary>Reads a measured value with its unit.</summary>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? Read(MetricUnit kind, string number, string unit, out double value)
    {
        bool isBare = kind is MetricUnit.Count || (kind is MetricUnit.Ratio && unit.Equals("ratio", StringComparison.OrdinalIgnoreCase));
        string? error = MetricFigure.Read(kind, isBare ? number : number + unit, out value, isOfTable: true);
        if (error is null && isBare && unit.ToLowerInvariant() is not ("count" or "ratio" or ""))
            error = kind == MetricUnit.Count ? "a count was expected; write `count`" : "a ratio was expected; write `ratio` or `%`";
        if (error is null && kind == MetricUnit.Rate && unit.Length == 0)
            error = "a rate was expected; write `/s`";
        return error;
    }

    /// <summary>The symbol of the unit that values are stored in.</summary>
    public static string Symbol(MetricUnit unit) => unit switch
    {
        MetricUnit.Milliseconds => "ms",
        MetricUnit.Rate => "/s",
        MetricUnit.Bytes => "B",
        MetricUnit.BytesPerSecond => "B/s",
        _ => "",
    };
}
