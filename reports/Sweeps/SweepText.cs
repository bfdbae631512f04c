using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Sweeps;

/// <summary>The findings of a sweep in words, for the terminal and the page.</summary>
public static class SweepText
{
    /// <summary>An effect below this share of the figure makes no headline.</summary>
    private const double Negligible = 0.01;

    /// <summary>The summary for the terminal.</summary>
    /// <param name="result">The sweep.</param>
    /// <param name="folder">The folder of its files.</param>
    public static IReadOnlyList<string> Lines(SweepResult result, string folder) =>
    [
        Verdict(result),
        .. result.Plan.Figures.Select(f => $"  effect  {Finding(f, MainEffect.Of(result, f))}"),
        $"  pareto  {Finding(ParetoFront.Of(result))}",
        $"  report  {Path.Combine(folder, SweepReport.Page)}",
    ];

    internal static string Verdict(SweepResult result)
    {
        string runs = $"{Counted.Of(result.Plan.Runs.Count, "run")} of {result.Plan.Scenario}";
        string outcome = result.Unsafe.Count > 0 ? $"{result.Unsafe.Count} violated safety"
            : result.Failed > 0 ? $"a threshold failed in {result.Failed}" : "none failed";
        return $"{(result.IsPartial ? $"Stopped after {result.Runs.Count} of " : "")}{runs}: {outcome}.";
    }

    internal static string Finding(string figure, IReadOnlyList<MainEffect> effects)
    {
        if (effects is not [var largest, ..])
            return $"No run measured {figure}";
        string low = Mean(figure, largest.Lowest), high = Mean(figure, largest.Highest);
        return low == high || largest.Size < Negligible * largest.Highest.Mean ? $"{figure} averages about {high} at every value"
            : $"{figure} changes {(effects.Count > 1 ? "most " : "")}with {largest.Key.Path}: "
                + $"from {low} at {largest.Lowest.Name} to {high} at {largest.Highest.Name}";
    }

    internal static string Finding(ParetoFront front) => front.All.Count == 0
        ? "No combination can be compared, so there is no Pareto front"
        : $"{front.Best.Count} of {Counted.Of(front.All.Count + front.LeftOut, "combination")} "
            + $"{(front.Best.Count == 1 ? "is" : "are")} on the Pareto front";

    internal static string Mean(string figure, EffectLevel level) => (level.IsAtLeast ? "≥ " : "") + MetricText.Format(figure, level.Mean);
}
