namespace Aurigraph.Experiment.Sweeps;

/// <summary>A valid sweep: the runs of one scenario with different values and seeds.</summary>
public sealed record SweepPlan
{
    /// <summary>Name of the sweep, which is also a valid folder name.</summary>
    public required string Name { get; init; }

    /// <summary>Description; empty if there is none.</summary>
    public required string Description { get; init; }

    /// <summary>Name of the scenario.</summary>
    public required string Scenario { get; init; }

    /// <summary>Path of the scenario, or its name in the catalog.</summary>
    public required string ScenarioFile { get; init; }

    /// <summary>Whether the combinations are drawn from ranges.</summary>
    public bool IsDrawn { get; init; }

    /// <summary>The keys that vary, in the order of the file; empty if only the seed varies.</summary>
    public required IReadOnlyList<SweptKey> Keys { get; init; }

    /// <summary>Metrics to show, at least one.</summary>
    public required IReadOnlyList<string> Figures { get; init; }

    /// <summary>The two metrics of the Pareto front.</summary>
    public required IReadOnlyList<SweepGoal> Pareto { get; init; }

    /// <summary>All runs: the combinations in order, and for each of them the seeds in order.</summary>
    public required IReadOnlyList<PlannedRun> Runs { get; init; }

    /// <summary>The scenario without changes, for each seed, as combination 0. The rows are compared with it. Empty if the sweep is not a
    /// list and does not contain it, or if the scenario is valid only with the values of the sweep.</summary>
    public IReadOnlyList<PlannedRun> Unchanged { get; init; } = [];

    /// <summary>A sentence for each key that changes nothing in any run, because other keys replace it.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Estimated bytes of the largest run; see <see cref="SimulationMemory.Peak"/>.</summary>
    public double PeakMemory { get; init; }

    /// <summary>The figures and the metrics of the Pareto front, each once.</summary>
    public IEnumerable<string> Metrics => Figures.Union(Pareto.Select(g => g.Metric), StringComparer.Ordinal);

    /// <summary>The values of a run as overrides <c>path=value</c>. A group comes before the keys within it.</summary>
    public IReadOnlyList<string> Overrides(PlannedRun run) => [.. Keys.Zip(run.Values).Where(p => p.Second is not null)
        .OrderBy(p => p.First.Path.Count(l => l is '.' or '[')).Select(p => $"{p.First.Path}={p.Second!.Text}")];
}

/// <summary>A key that varies.</summary>
/// <param name="Path">Its path, for example <c>batching.maxDelay</c>.</param>
/// <param name="Unit">Unit of the numbers of its values, for example <c>ms</c>. Empty for plain numbers and for words.</param>
public sealed record SweptKey(string Path, string Unit);

/// <summary>A value of a key that varies.</summary>
/// <param name="Text">The value in the notation of files.</param>
/// <param name="Number">The value in the unit of its key. Null if the key has a value that is not a number.</param>
public sealed record SweptValue(string Text, double? Number);

/// <summary>One run of a sweep.</summary>
/// <param name="Combination">Number of the combination of values, from 1.</param>
/// <param name="Values">A value for each key. Null where this combination keeps the value of the scenario.</param>
/// <param name="Seed">The seed.</param>
/// <param name="Scenario">The scenario with these values and this seed. All keys and parts are written out, so that reading it needs no
/// other file.</param>
public sealed record PlannedRun(int Combination, IReadOnlyList<SweptValue?> Values, ulong Seed, string Scenario);
