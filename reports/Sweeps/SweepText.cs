using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Sweeps;

/// <summary>The findings of a sweep in words, for the terminal and the page.</summary>
internal static class SweepText
{
    /// <summary>An effect below this share of the figure makes no headline.</summary>
    private const double Negligible = 0.01;

    private const int RowsMax = 12;

    /// <summary>What a terminal shows.</summary>
    public static IEnumerable<Block> Summary(SweepResult result, string page)
    {
        yield return new Facts(Warnings(result).Select(warning => new Fact("warning", warning)));
        if (RowEffect.Table(result).ToArray() is [_, ..] rows)
            yield return FirstRows(result, rows);
        yield return new Facts(
        [
            .. result.Plan.Figures.Select(figure => new Fact("effect", Finding(figure, MainEffect.Of(result, figure)))),
            new("pareto", Finding(ParetoFront.Of(result))),
            new("report", page),
        ]);
    }

    public static string Verdict(SweepResult result)
    {
        string runs = $"{Counted.Of(result.Plan.Runs.Count, "run")} of {result.Plan.Scenario}";
        string outcome = result.Unsafe.Count > 0 ? $"{result.Unsafe.Count} violated safety"
            : result.Failed > 0 ? $"a threshold failed in {result.Failed}" : "none failed";
        return $"{(result.IsPartial ? $"Stopped after {result.Runs.Count} of " : "")}{runs}: {outcome}.{Shortfalls(result)}";
    }

    /// <summary>What weakens the effects: keys that others replace, and a warm-up that ends before the first election.</summary>
    public static IEnumerable<string> Warnings(SweepResult result)
    {
        int[] early = [.. result.Runs.Where(r => r.Shortfall?.Word == Shortfall.WarmupTooShort).Select(r => r.Number)];
        return early.Length == 0 ? result.Plan.Warnings : result.Plan.Warnings.Append(
            $"In {(early.Length == 1 ? "run" : "runs")} {string.Join(", ", early.Take(RowsMax))}"
            + $"{(early.Length > RowsMax ? " and more" : "")}, the warm-up ended before the first election, so the effects include the "
            + "wait for a leader. Raise `warmup`.");
    }

    /// <summary>The unchanged scenario and the first rows.</summary>
    private static ReportTable FirstRows(SweepResult result, string[][] rows)
    {
        int hidden = rows.Length - (RowsMax + 1);
        TableColumn[] columns = [new("row"), .. result.Plan.Figures.Select(f => new TableColumn(f, ColumnKind.Number)), new("")];
        return ReportTable.Of(columns, rows.Take(RowsMax + 1)) with { Note = hidden > 0 ? $"{hidden} more in the report" : "" };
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

    public static string Finding(string figure, IReadOnlyList<MainEffect> effects)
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

    public static string Finding(ParetoFront front) => front.All.Count == 0
        ? "No combination can be compared, so there is no Pareto front"
        : $"{front.Best.Count} of {Counted.Of(front.All.Count + front.LeftOut, "combination")} "
            + $"{(front.Best.Count == 1 ? "is" : "are")} on the Pareto front";

    public static string Mean(string figure, EffectLevel level) => (level.IsAtLeast ? "≥ " : "") + MetricText.Format(figure, level.Mean);
}
