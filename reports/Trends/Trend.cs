using Aurigraph.Reports.Model;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;
using MathNet.Numerics.Statistics;

namespace Aurigraph.Reports.Trends;

/// <summary>A figure of one scenario over its results.</summary>
public sealed class Trend
{
    /// <summary>Creates a trend and looks for changes in it.</summary>
    /// <param name="scenario">Name of the scenario.</param>
    /// <param name="metric">Path of the figure.</param>
    /// <param name="points">The results, the oldest first; at least one.</param>
    /// <param name="caveats">The caveats of those results.</param>
    public Trend(string scenario, string metric, IReadOnlyList<TrendPoint> points, Caveats caveats)
    {
        ArgumentNullException.ThrowIfNull(points);
        ArgumentOutOfRangeException.ThrowIfZero(points.Count);
        (Scenario, Metric, Points, Caveats) = (scenario, metric, points, caveats);
        double[] values = [.. points.Select(p => p.Value)];
        int[] edits = [.. Enumerable.Range(1, points.Count - 1).Where(i => Origin(points[i]) != Origin(points[i - 1]))];
        int[] starts = [0, .. ChangePoints.Find(values, edits), values.Length];
        double[] highest = [.. points.Select(p => p.IsAtLeast ? double.MaxValue : p.Value)];
        Levels = [.. starts.Zip(starts.Skip(1), (from, to) =>
            new TrendLevel(from, to - from, values[from..to].Median(), highest[from..to].Median() > values[from..to].Median()))];
    }

    /// <summary>Name of the scenario.</summary>
    public string Scenario { get; }

    /// <summary>Path of the figure.</summary>
    public string Metric { get; }

    /// <summary>The results, the oldest first.</summary>
    public IReadOnlyList<TrendPoint> Points { get; }

    /// <summary>The caveats of the results.</summary>
    public Caveats Caveats { get; }

    /// <summary>The parts between which the figure changed; a single one if it did not.</summary>
    public IReadOnlyList<TrendLevel> Levels { get; }

    /// <summary>Describes each change, the oldest first; empty if there is none.</summary>
    public IReadOnlyList<string> Changes => [.. Levels.Zip(Levels.Skip(1), Describe)];

    /// <summary>Formats a value of the figure.</summary>
    public string Format(double value) => MetricText.Format(Metric, value);

    internal string Format(TrendPoint point) => Bound.Marked(Format(point.Value), point.IsAtLeast);

    internal string Format(TrendLevel level) => Bound.Marked(Format(level.Median), level.IsAtLeast);

    private static (string, string, string) Origin(TrendPoint point) => (point.Version, point.Build, point.ScenarioHash);

    private string Describe(TrendLevel before, TrendLevel after)
    {
        (TrendPoint last, TrendPoint first) = (Points[after.First - 1], Points[after.First]);
        string[] changed =
        [
            .. last.Version != first.Version ? [$"the version changed from {last.Version} to {first.Version}"]
                : last.Build != first.Build ? ["the program changed"] : Array.Empty<string>(),
            .. last.ScenarioHash != first.ScenarioHash ? ["the scenario changed"] : Array.Empty<string>(),
        ];
        string cause = changed.Length > 0 ? $"There, {string.Join(" and ", changed)}."
            : "Neither the program nor the scenario changed there, so look at the seeds or the machine.";
        string change = before.Median == 0 || before.IsAtLeast || after.IsAtLeast ? ""
            : $" ({NumberFormat.Change((after.Median - before.Median) / Math.Abs(before.Median))})";
        string verb = (before.Median < after.Median ? before : after).IsAtLeast ? "may have changed" : "changed";
        return $"{Metric} {verb} at result {first.Id}, from {Format(before)} to {Format(after)}{change}. {cause}";
    }
}
