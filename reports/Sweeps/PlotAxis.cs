using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Reports.Charts;

namespace Aurigraph.Reports.Sweeps;

/// <summary>Chooses the axes of a scatter plot.</summary>
internal static class PlotAxis
{
    /// <summary>An axis from zero, so that noise does not look like an effect. Its labels are the values times a factor.</summary>
    public static Axis OfNumbers(string name, string unit, double max, double factor = 1)
    {
        double[] ticks = Scale.Linear(max * factor, 5);
        (double size, string prefix) = ticks[^1] switch { >= 1e9 => (1e9, "G"), >= 1e6 => (1e6, "M"), >= 1e4 => (1e3, "K"), _ => (1, "") };
        return new Axis(0, ticks[^1] / factor, [.. ticks.Select(tick => tick / factor)])
        {
            Title = string.Join(", ", ((string[])[name, unit]).Where(t => t.Length > 0)),
            Label = tick => tick == 0 ? "0" : (tick * factor / size).ToString("G4", CultureInfo.InvariantCulture) + prefix,
        };
    }

    public static Axis OfFigure(string name, string metric, double max) => MetricTable.UnitOf(metric) switch
    {
        MetricUnit.Rate => OfNumbers(name, "TPS", max),
        MetricUnit.Milliseconds => OfNumbers(name, "ms", max),
        MetricUnit.Bytes => OfNumbers(name, "bytes", max),
        MetricUnit.BytesPerSecond => OfNumbers(name, "bytes per second", max),
        MetricUnit.Ratio => OfNumbers(name, "%", max, 100),
        _ => OfNumbers(name, "", max),
    };

    /// <summary>An axis with a name at 0, 1, 2 and so on.</summary>
    public static Axis OfNames(IReadOnlyList<string> names) =>
        new(-0.5, names.Count - 0.5, [.. names.Select((_, i) => (double)i)]) { Label = tick => names[(int)tick] };
}
