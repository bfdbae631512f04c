using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios;

/// <summary>Reads values of a metric with their unit.</summary>
internal static class MetricFigure
{
    /// <summary>Reads a value.</summary>
    /// <param name="unit">Unit of the metric.</param>
    /// <param name="text">For example <c>120ms</c>, <c>1M/s</c>, <c>19MB</c>, <c>142</c>.</param>
    /// <param name="figure">The value in the unit of the summary; 0 on errors.</param>
    /// <param name="isOfTable">Whether other usual spellings of the unit are valid, as they are in tables.</param>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? Read(MetricUnit unit, string text, out double figure, bool isOfTable = false)
    {
        (Unit kind, decimal divisor) = unit switch
        {
            MetricUnit.Milliseconds => (Unit.Time, 1_000_000m),
            MetricUnit.Bytes => (Unit.Size, 1m),
            MetricUnit.Rate => (Unit.LooseRate, 1m),
            MetricUnit.BytesPerSecond => (Unit.DiskBandwidth, 1m),
            MetricUnit.Ratio => (Unit.Ratio, 1m),
            _ => (Unit.LooseCount, 1m),
        };
        string? error = kind.Parse(isOfTable ? kind.Respelled(text) : text, out decimal value);
        figure = error is null ? Unit.Nearest(value / divisor) : 0;
        return error;
    }
}
