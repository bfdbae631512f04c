using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Sweeps;

/// <summary>The findings of a sweep in words, for the terminal and the page.</summary>
public static class SweepText
{
    /// <summary>An effect below this share of the figure makes no headline.</summary>
    private const double Negligible = 0.01;

    private const int RowsMax = 12;

    /// <summary>The summary for the terminal.</summary>
    /// <param name="result">The sweep.</param>
    /// <param name="folder">The folder of its files.</param>
    public static IReadOnlyList<string> Lines(SweepResult result, string folder) =>
    [
        Verdict(result),
        .. StandIn.Lines(result.StandIn, "  stand-in  "),
        .. Warnings(result).Select(w => $"  warning  {w}"),
        .. Rows(result),
        .. result.Plan.Figures.Select(f => $"  effect  {Finding(f, MainEffect.Of(result, f))}"),
        $"  pareto  {Finding(ParetoFront.Of(result))}",
        $"  report  {Path.Combine(folder, SweepReport.Page)}",
    ];

    internal static string Verdict(SweepResult result)
    {
        string runs = $"{Counted.Of(result.Plan.Runs.Count, "run")} of {result.Plan.Scenario}";
        string outcome = result.Unsafe.Count > 0 ? $"{result.Unsafe.Count} violated safety"
            : result.Failed > 0 ? $"a threshold failed in {result.Failed}" : "none failed";
        return $"{(result.IsPartial ? $"Stopped after {result.Runs.Count} of " : "")}{runs}: {outcome}.{Shortfalls(result)}";
    }

    /// <summary>What weakens the effects: keys that others replace, and a warm-up that ends before the first election.</summary>
    internal static IEnumerable<string> Warnings(SweepResult result)
    {
        int[] early = [.. result.Runs.Where(r => r.Shortfall?.Word == Shortfall.WarmupTooShort).Select(r => r.Number)];
        return early.Length == 0 ? result.Plan.Warnings : result.Plan.Warnings.Append(
            $"In {(early.Length == 1 ? "run" : "runs")} {string.Join(", ", early.Take(RowsMax))}"
            + $"{(early.Length > RowsMax ? " and more" : "")}, the warm-up ended before the first election, so the effects include the "
            + "wait for a leader. Raise `warmup`.");
    }

    private static IEnumerable<string> Rows(SweepResult result)
    {
        string[][] rows = [.. RowEffect.Table(result)];
        if (rows.Length == 0)
            return [];
        IReadOnlyList<string> lines = TextTable.Lines($"l{new string('r', result.Plan.Figures.Count)}l",
            [["row", .. result.Plan.Figures, ""], .. rows.Take(RowsMax + 1)], indent: 2);
        return rows.Length > RowsMax + 1 ? lines.Append($"  {rows.Length - RowsMax - 1} more in the report") : lines;
    }

    private static string Shortfalls(SweepResult result) => string.Concat(
        result.Runs.Where(r => r.Shortfall is not null).GroupBy(r => r.Shortfall!.Word).Select(same =>
        {
            int count = same.Count();
            string which = count == result.Runs.Count && count > 1 ? "All" : NumberFormat.Word(count);
            if (same.Key != Shortfall.Overloaded)
                return $" {which} had a problem: {same.Key}.";
            double? most = same.Max(r => r.Figure("throughput.committedTps") / r.Figure("throughput.offeredTps"));
            return $" {which} {(count == 1 ? "was" : "were")} overloaded and committed {(count == 1 ? "" : "at most ")}"
                + $"{NumberFormat.Percent(most ?? 0)} of the load.";
        }));

    internal static string Finding(string figure, IReadOnlyList<MainEffect> effects)
    {
        if (effects is not [var largest, ..])
            return $"No run measured {figure}";
        string low = Mean(figure, largest.Lowest), high = Mean(figure, largest.Highest);
        if (largest.Lowest.IsAtLeast && largest.Highest.IsAtLeast)
            return $"{figure} is only a lower bound in these runs, so its effects are unknown";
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
