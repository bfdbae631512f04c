using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Sweeps;

/// <summary>A combination of a sweep beside the unchanged scenario.</summary>
/// <param name="Pairs">For each seed that both have completed, the unchanged run and that of the combination; at least one.</param>
internal sealed record RowEffect(IReadOnlyList<(SweptRun Unchanged, SweptRun Changed)> Pairs)
{
    /// <summary>Whether every seed has the trace of the unchanged scenario.</summary>
    public bool HasSameTrace => Pairs.All(p => p.Changed.Trace is not null && p.Changed.Trace == p.Unchanged.Trace);

    /// <summary>The rows in the order of the sweep; none if the unchanged scenario did not run.</summary>
    public static IReadOnlyList<RowEffect> Of(SweepResult result) => [.. result.Runs
        .Join(result.Unchanged, r => r.Run.Seed, u => u.Run.Seed, (changed, unchanged) => (Unchanged: unchanged, Changed: changed))
        .GroupBy(p => p.Changed.Run.Combination).Select(pairs => new RowEffect([.. pairs]))];

    /// <summary>The table of the rows: the unchanged scenario, then each row with its values, its figures and a remark.</summary>
    public static IEnumerable<string[]> Table(SweepResult result)
    {
        IReadOnlyList<string> figures = result.Plan.Figures;
        IReadOnlyList<RowEffect> rows = Of(result);
        if (rows.Count == 0)
            yield break;
        yield return ["unchanged", .. figures.Select(f => Mean(result.Unchanged, f)), Problem(result.Unchanged) ?? ""];
        foreach (RowEffect row in rows)
        {
            yield return [string.Join(", ", result.Plan.Overrides(row.Pairs[0].Changed.Run)), .. figures.Select(row.Text),
                row.HasSameTrace ? "same trace" : Problem(row.Pairs.Select(p => p.Changed)) ?? ""];
        }
    }

    /// <summary>The change of a figure; null if it is missing in a run, or if different runs have only a lower bound.</summary>
    public PairedDifference? Difference(string figure) => PairedDifference.Of(Pairs.Select(p =>
        !HasSameTrace && (p.Changed.IsAtLeast(figure) || p.Unchanged.IsAtLeast(figure)) ? null
            : p.Changed.Figure(figure) - p.Unchanged.Figure(figure)));

    /// <summary>The mean of a figure in the unchanged runs of this row; null if none has it.</summary>
    public double? Before(string figure) => Pairs.Average(p => p.Unchanged.Figure(figure));

    private string Text(string figure) => Difference(figure)?.Relative(figure, Before(figure)!.Value) ?? NumberFormat.Nothing;

    private static string Mean(IReadOnlyList<SweptRun> runs, string figure) => runs.Average(r => r.Figure(figure)) is { } mean
        ? (runs.Any(r => r.IsAtLeast(figure)) ? "≥ " : "") + MetricText.Format(figure, mean) : NumberFormat.Nothing;

    private static string? Problem(IEnumerable<SweptRun> runs) => runs.Select(r => r.Shortfall?.Word).FirstOrDefault(w => w is not null);
}
