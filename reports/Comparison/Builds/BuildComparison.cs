using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Checks;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison.Builds;

/// <summary>Compares the live runs of two builds. Pure.</summary>
/// <param name="Program">The other build, as the user named it.</param>
/// <param name="Runs">The runs in their order; at least two of each build.</param>
/// <param name="Rules">The changes that the user does not accept. They have passed <see cref="Check"/>.</param>
public sealed record BuildComparison(string Program, IReadOnlyList<BuildRun> Runs, IReadOnlyList<ChangeRule> Rules)
{
    private static readonly (string Metric, string Name)[] Usual =
    [
        (ProjectedFigure.CpuPerTransaction, "CPU time per transaction"), ("throughput.committedTps", "throughput"),
        ("container.memoryPeak.sum", "peak memory"), ("cpu.collectionPerTransactionMs", "collections per transaction"),
    ];

    /// <summary>The usual figures, then those that only a rule names.</summary>
    public IReadOnlyList<BuildFigure> Figures =>
    [
        .. Usual.Concat(Rules.Select(rule => (Metric: PathOf(rule), Name: PathOf(rule))))
            .DistinctBy(figure => figure.Metric, StringComparer.Ordinal)
            .Select(figure => new BuildFigure(figure.Metric, figure.Name, RatioOf(figure.Metric))),
    ];

    /// <summary>The outcome of each rule. A rule fails if the estimate reaches its limit, and a one-sided test rules out that
    /// the builds are equal.</summary>
    public IReadOnlyList<CheckedCondition> Outcomes => [.. Rules.Select(Judge)];

    /// <summary>The warnings of single runs that weaken the comparison, with the number of runs that had each.</summary>
    internal IEnumerable<KeyValuePair<string, int>> Disturbances => Runs
        .SelectMany(run => (run.Summary.Document["warnings"] as JsonArray ?? []).Select(warning => ResultFile.Text(warning?["code"])))
        .OfType<string>().Where(code => code is "live.machine-busy" or "live.load-not-sent" or Warning.NoBudgets or Warning.Void)
        .CountBy(code => code, StringComparer.Ordinal);

    /// <summary>Checks a rule before any run is made.</summary>
    /// <exception cref="FormatException">Its metric is unknown, or does not have its unit.</exception>
    public static void Check(ChangeRule rule, Workload workload)
    {
        ArgumentNullException.ThrowIfNull(rule);
        ArgumentNullException.ThrowIfNull(workload);
        string? fault = MetricTable.Find(rule.Metric) is null ? MetricTable.Fault(rule.Metric)
            : KindMetrics.UnknownKind(rule.Metric, [.. workload.Mix?.Kinds.Select(kind => kind.Name) ?? []]);
        if (fault is not null)
            throw new FormatException($"{rule.Expression}: {fault}.");
        _ = rule.Judge(new ComparedFigure("", rule.Metric, 1, 1));
    }

    private static string PathOf(ChangeRule rule) =>
        MetricTable.Find(rule.Metric) is { Aggregate: null } found ? found.Metric.Path : rule.Metric;

    private BuildRatio? RatioOf(string metric)
    {
        bool hasSpeeds = Runs.All(run => run.Speed is not null);
        (double, double)[] Of(bool isOfThisBuild) => [.. Runs.Where(run => run.IsOfThisBuild == isOfThisBuild)
            .Select(run => (run.Figure(metric)!.Value, hasSpeeds ? run.Speed!.Relative : 1))];
        double? exponent = metric is ProjectedFigure.CpuPerTransaction ? -1 : null;
        return Runs.All(run => run.Figure(metric) > 0) ? BuildRatio.Of(Of(isOfThisBuild: true), Of(isOfThisBuild: false), exponent) : null;
    }

    private CheckedCondition Judge(ChangeRule rule)
    {
        string metric = PathOf(rule);
        if (RatioOf(metric) is not { } ratio)
            return JudgeMeans(rule, metric);
        bool Reaches(double factor) => rule.Judge(new ComparedFigure("", metric, ratio.Other, ratio.Other * factor)).Applies;
        bool fails = ratio.HasDirection && Reaches(ratio.Estimate);
        string doubt = !fails && (Reaches(ratio.Low) || Reaches(ratio.High))
            ? " These runs cannot tell whether it reaches the limit; more --pairs narrow the interval." : "";
        return Outcome(rule, fails, $"{metric} changed by {NumberFormat.Change(ratio.Estimate - 1)} "
            + $"({NumberFormat.Change(ratio.Low - 1)} to {NumberFormat.Change(ratio.High - 1)}).{doubt}");
    }

    /// <summary>A figure that is 0 or missing in some run, such as a count of lost transactions, has no ratio. Noise does not excuse
    /// it.</summary>
    private CheckedCondition JudgeMeans(ChangeRule rule, string metric)
    {
        ILookup<bool, ResultFile> ofThisBuild = Runs.ToLookup(run => run.IsOfThisBuild, run => run.Summary);
        double? Mean(bool own) => ofThisBuild[own].Average(summary => summary.Figure(metric, scenario: ""));
        bool IsAtLeast(bool own) => ofThisBuild[own].Any(summary => summary.IsAtLeast(metric));
        ChangeOutcome outcome = rule.Judge(new ComparedFigure("", metric, Mean(own: false), Mean(own: true))
        {
            IsAtLeastA = IsAtLeast(own: false),
            IsAtLeastB = IsAtLeast(own: true),
        });
        return Outcome(rule, outcome.Applies, outcome.Text);
    }

    private CheckedCondition Outcome(ChangeRule rule, bool fails, string finding) =>
        new(Program, $"not: {rule.Expression}", !fails, finding);
}
