using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Reports.Charts;

namespace Aurigraph.Reports.Sweeps;

/// <summary>A linear axis of a scatter plot.</summary>
internal sealed record PlotAxis(string Title, double Low, double High, IReadOnlyList<(double At, string Text)> Ticks)
{
    /// <summary>An axis from zero, so that noise does not look like an effect.</summary>
    public static PlotAxis OfNumbers(string name, string unit, double max, double factor = 1)
    {
        double[] ticks = Scale.Linear(max * factor, 5);
        (double size, string prefix) = ticks[^1] switch { >= 1e9 => (1e9, "G"), >= 1e6 => (1e6, "M"), >= 1e4 => (1e3, "K"), _ => (1, "") };
        return new PlotAxis(string.Join(", ", ((string[])[name, unit]).Where(t => t.Length > 0)), 0, ticks[^1] / factor,
            [.. ticks.Select(t => (t / factor, t == 0 ? "0" : (t / size).ToString("G4", CultureInfo.InvariantCulture) + prefix))]);
    }

    public static PlotAxis OfFigure(string name, string metric, double max) => MetricTable.UnitOf(metric) switch
    {
        MetricUnit.Rate => OfNumbers(name, "TPS", max),
        MetricUnit.Milliseconds => OfNumbers(name, "ms", max),
        MetricUnit.Bytes => OfNumbers(name, "bytes", max),
        MetricUnit.BytesPerSecond => OfNumbers(name, "bytes per second", max),
        MetricUnit.Ratio => OfNumbers(name, "%", max, 100),
        _ => OfNumbers(name, "", max),
    };

    /// <summary>An axis with a name at 0, 1, 2 and so on.</summary>
    public static PlotAxis OfNames(IReadOnlyList<string> names) =>
        new("", -0.5, names.Count - 0.5, [.. names.Select((name, i) => ((double)i, name))]);

    /// <summary>The place of a value, from 0 to 1.</summary>
    public double Share(double value) => (value - Low) / (High - Low);
}
