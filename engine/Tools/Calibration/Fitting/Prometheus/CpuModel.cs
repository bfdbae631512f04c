using Aurigraph.Calibration.Monitoring;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>The CPU time and finality of any step of a history, from the simulations of a grid.</summary>
/// <param name="Grid">The loads.</param>
/// <param name="Kinds">The kinds of containers.</param>
/// <param name="Runs">The simulations.</param>
/// <param name="Speed">By what the scenario divides a cost, by its key.</param>
internal sealed record CpuModel(LoadGrid Grid, ContainerKinds Kinds, LevelRun[] Runs, Func<string, double> Speed)
{
    /// <summary>Guess: the error of the model at one load, as a share and in nanoseconds per second. More steps do not lower it.</summary>
    private static readonly (double Share, double Least) Error = (0.05, 0.5e6);

    /// <summary>Costs that a node pays once for all requests that have waited together.</summary>
    private static readonly string[] PerRound = ["wakeUp", "syncCpu", "batchConstant", "messageConstant"];

    /// <summary>One observation for each kind of container and each point of the grid: the mean of the steps around the point. So an hour
    /// at one load says no more than a minute, and a gap changes little.</summary>
    /// <param name="steps">Steady steps.</param>
    /// <param name="isRestarted">Whether a container has restarted before a step. It then works differently for long, so it counts only if
    /// its kind has no other.</param>
    /// <param name="weightOf">How much a step counts, above 0 and at most 1.</param>
    public IReadOnlyList<Observation> Observations(IReadOnlyList<HistoryStep> steps, Func<HistoryStep, int, bool> isRestarted,
        Func<HistoryStep, double> weightOf) =>
    [
        .. steps.SelectMany(step => step.Containers.Index().GroupBy(c => Kinds.Of(c.Index, c.Item.HasLeader))
            .Where(kind => Runs[0].Work.ContainsKey(kind.Key)).SelectMany(kind =>
            {
                double cores = kind.GroupBy(c => isRestarted(step, c.Index)).MinBy(g => g.Key)!.Average(c => c.Item.Cores!.Value);
                Dictionary<string, double> counts = AsMeasured(step, Counts(step, kind.Key));
                return Grid.Around(step).Where(at => at.Weight > 0)
                    .Select(at => (Kind: kind.Key, at.Point, Weight: at.Weight * weightOf(step), cores, counts));
            }))
            .GroupBy(part => (part.Kind, part.Point)).OrderBy(g => g.Key).Select(parts =>
            {
                double weight = parts.Sum(p => p.Weight), mean = 1e9 * parts.Sum(p => p.Weight * p.cores) / weight;
                return new Observation($"{parts.Key}", Sum(parts.Select(p => (p.counts, p.Weight / weight))), mean,
                    ((Error.Share * mean) + Error.Least) * Math.Sqrt(1 + (1 / weight)));
            }),
    ];

    /// <summary>The cores that all containers use at the load of a step.</summary>
    public double Cores(HistoryStep step, IReadOnlyDictionary<string, double> costs) => step.Containers.Index()
        .GroupBy(c => Kinds.Of(c.Index, c.Item.HasLeader))
        .Sum(kind => kind.Count() * Counts(step, kind.Key).Sum(count => count.Value * costs.GetValueOrDefault(count.Key))) / 1e9;

    /// <summary>A figure of the simulations at the load of a step; null if those around it have none.</summary>
    public double? At(HistoryStep step, Func<LevelRun, double?> figure) =>
        Grid.Around(step).Where(at => figure(Runs[at.Point]) is not null)
            .ToArray() is var known && known.Sum(at => at.Weight) is > 0 and var all
            ? known.Sum(at => at.Weight * figure(Runs[at.Point])!.Value) / all : null;

    /// <summary>What the simulations carry of the load of a step.</summary>
    public double Tps(HistoryStep step) => Grid.Around(step).Where(at => at.Weight > 0 && Runs[at.Point].IsOverloaded)
        .Select(at => Runs[at.Point].Tps).Append(step.Tps!.Value).Min();

    /// <summary>A server that gathers waiting requests uses all of its quota at any high load, so that CPU time says nothing there. The
    /// number of its rounds does. With that number in the counts, costs rise until the simulation makes as few.</summary>
    private Dictionary<string, double> AsMeasured(HistoryStep step, Dictionary<string, double> counts)
    {
        double ratio = step.Batches / At(step, run => run.Rounds) is > 0 and var measured ? Math.Clamp(measured, 0.2, 5) : 1;
        return counts.ToDictionary(count => count.Key, count => count.Value * (PerRound.Contains(count.Key) ? ratio : 1));
    }

    private Dictionary<string, double> Counts(HistoryStep step, string kind) =>
        Sum(Grid.Around(step, Runs).Select(at => (Runs[at.Point].Work.GetValueOrDefault(kind) ?? [], at.Weight)))
            .ToDictionary(count => count.Key, count => Math.Max(0, count.Value) / Speed(count.Key));

    /// <summary>The weighted sum of counts.</summary>
    public static Dictionary<string, double> Sum(IEnumerable<(Dictionary<string, double> Counts, double Weight)> parts)
    {
        Dictionary<string, double> sum = [];
        foreach ((Dictionary<string, double> counts, double weight) in parts)
        {
            foreach ((string key, double count) in counts)
                sum[key] = sum.GetValueOrDefault(key) + (count * weight);
        }
        return sum;
    }
}
