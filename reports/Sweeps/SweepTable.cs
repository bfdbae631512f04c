using Aurigraph.Experiment;
using Aurigraph.Experiment.Sweeps;

namespace Aurigraph.Reports.Sweeps;

/// <summary>The table of a sweep, with a row for each run. The CSV and the Parquet file have the same columns.</summary>
internal static class SweepTable
{
    /// <summary>Describe the machine that computes a run, and not the run.</summary>
    private static readonly string[] OfMachine = ["environment.cores", "wall.seconds", "wall.eventsPerSecond"];

    /// <summary>Returns the columns: the run, its values, then its figures.</summary>
    public static IReadOnlyList<SweepColumn> Columns(SweepPlan plan) =>
    [
        SweepColumn.OfNumbers("run", r => r.Number),
        SweepColumn.OfNumbers("combination", r => r.Run.Combination),
        .. plan.Keys.Select((key, i) => IsNumeric(plan, i)
            ? SweepColumn.OfNumbers(NameOf(key), r => r.Run.Values[i]?.Number)
            : SweepColumn.OfTexts(NameOf(key), r => r.Run.Values[i]?.Text)),
        SweepColumn.OfSeeds("seed", r => r.Run.Seed),
        SweepColumn.OfTexts("job", r => r.Job),
        .. Metrics(plan).Select(m => SweepColumn.OfNumbers(m, r => r.Figure(m))),
        SweepColumn.OfTexts("lowerBounds", r => string.Join(' ', Metrics(plan).Where(r.IsAtLeast))),
        SweepColumn.OfTexts("bottleneck.resource", r => (string?)r.Summary["bottleneck"]?["resource"]),
        SweepColumn.OfTexts("bottleneck.where", r => (string?)r.Summary["bottleneck"]?["where"]),
        SweepColumn.OfNumbers("failedThresholds", r => r.FailedThresholds),
        SweepColumn.OfNumbers("violations", r => r.Violations.Count),
        SweepColumn.OfTexts("traceHash", r => (string?)r.Summary["traceHash"]),
    ];

    /// <summary>A key and a metric may have the same path, but two columns may not have the same name.</summary>
    private static string NameOf(SweptKey key) => MetricTable.All.Any(m => m.Path == key.Path) ? $"vary.{key.Path}" : key.Path;

    private static bool IsNumeric(SweepPlan plan, int key) => plan.Runs.All(r => r.Values[key] is null or { Number: not null });

    private static IEnumerable<string> Metrics(SweepPlan plan) =>
        MetricTable.All.Where(m => m.Scope == MetricScope.Run).Select(m => m.Path).Except(OfMachine)
            .Union(plan.Metrics, StringComparer.Ordinal);
}

/// <summary>A column of the table. One of the three functions is set, which gives the type of its cells.</summary>
internal sealed record SweepColumn(string Name)
{
    public Func<SweptRun, double?>? Number { get; private init; }

    public Func<SweptRun, ulong>? Seed { get; private init; }

    public Func<SweptRun, string?>? Text { get; private init; }

    public static SweepColumn OfNumbers(string name, Func<SweptRun, double?> value) => new(name) { Number = value };

    public static SweepColumn OfSeeds(string name, Func<SweptRun, ulong> value) => new(name) { Seed = value };

    public static SweepColumn OfTexts(string name, Func<SweptRun, string?> value) => new(name) { Text = value };
}
