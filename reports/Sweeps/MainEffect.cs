using Aurigraph.Experiment.Sweeps;

namespace Aurigraph.Reports.Sweeps;

/// <summary>What one key does to one figure: the mean of the figure at each level of the key, over all other keys and seeds. If only
/// some rows set the key, the level "unchanged" is the unchanged scenario, and never a row that changes something else.</summary>
/// <param name="Key">The key.</param>
/// <param name="Figure">The metric.</param>
/// <param name="Levels">The levels that have a measured run: numbers in rising order, words in the order of the runs.</param>
/// <param name="IsBinned">Whether the key has so many numbers that a level is a range of them.</param>
internal sealed record MainEffect(SweptKey Key, string Figure, IReadOnlyList<EffectLevel> Levels, bool IsBinned)
{
    private const int LevelsMax = 8;
    private const int Bins = 4;

    public EffectLevel Lowest => Levels.MinBy(l => l.Mean)!;

    public EffectLevel Highest => Levels.MaxBy(l => l.Mean)!;

    /// <summary>The highest mean minus the lowest, in the unit of the figure.</summary>
    public double Size => Highest.Mean - Lowest.Mean;

    /// <summary>The effects of all keys on a figure, the largest first; none if no run measured it. Without keys: the seed.</summary>
    public static IReadOnlyList<MainEffect> Of(SweepResult result, string figure)
    {
        SweptRun[] runs = [.. result.Runs.Where(r => r.Figure(figure) is not null)];
        if (runs.Length == 0)
            return [];
        if (result.Plan.Keys.Count == 0)
            return [Of(new SweptKey("seed", ""), runs, r => new SweptValue($"{r.Seed}", r.Seed), isDrawn: false)];
        return [.. result.Plan.Keys
            .Select((key, i) => Of(key, RunsOf(i), r => r.Values[i] ?? new SweptValue("unchanged", null), result.Plan.IsDrawn))
            .Where(e => e.Levels.Count > 0).OrderByDescending(e => e.Size)];

        IEnumerable<SweptRun> RunsOf(int key) => result.Plan.Runs.All(r => r.Values[key] is not null) ? runs
            : result.Unchanged.Where(r => r.Figure(figure) is not null).Concat(runs.Where(r => r.Run.Values[key] is not null));

        MainEffect Of(SweptKey key, IEnumerable<SweptRun> rows, Func<PlannedRun, SweptValue> valueOf, bool isDrawn)
        {
            EffectPoint[][] values = [.. rows.Select(r => new EffectPoint(valueOf(r.Run), r.Figure(figure)!.Value, r.IsAtLeast(figure)))
                .GroupBy(p => p.Value).OrderBy(g => g.Key.Number).Select(g => g.ToArray())];
            // A drawn value occurs in one combination only, so its mean would carry the effects of all other keys.
            int bins = isDrawn ? Math.Clamp(values.Length / 2, 2, Bins) : LevelsMax;
            bool isBinned = values.Length > (isDrawn ? Bins : LevelsMax) && values.All(v => v[0].Value.Number is not null);
            return new MainEffect(key, figure, [.. values.Index().GroupBy(v => isBinned ? v.Index * bins / values.Length : v.Index)
                .Select(level => new EffectLevel([.. level.SelectMany(v => v.Item)]))], isBinned);
        }
    }

    /// <summary>The pooled standard deviation of a figure between the seeds of a combination; null with one seed.</summary>
    public static double? SeedDeviation(SweepResult result, string figure)
    {
        double[][] groups = [.. result.Runs.GroupBy(r => r.Run.Combination, r => r.Figure(figure))
            .Select(g => g.OfType<double>().ToArray()).Where(g => g.Length > 1)];
        return groups.Length == 0 ? null
            : Math.Sqrt(groups.Sum(g => MathNet.Numerics.Statistics.ArrayStatistics.Variance(g) * (g.Length - 1))
                / groups.Sum(g => g.Length - 1));
    }
}

/// <summary>The runs with one value of a key, or with a range of its values.</summary>
internal sealed record EffectLevel(IReadOnlyList<EffectPoint> Points)
{
    public string Name => Points[0].Value == Points[^1].Value ? Points[0].Value.Text : $"{Points[0].Value.Text}..{Points[^1].Value.Text}";

    public double Mean { get; } = Points.Average(p => p.Figure);

    /// <summary>Whether the mean is only a lower bound.</summary>
    public bool IsAtLeast => Points.Any(p => p.IsAtLeast);
}

/// <summary>A run: its value of a key, its figure, and whether the figure is only a lower bound.</summary>
internal sealed record EffectPoint(SweptValue Value, double Figure, bool IsAtLeast);
