using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>What a ledger of live runs says about the error of projections without a pilot.</summary>
/// <param name="Designs">Number of designs that were measured.</param>
/// <param name="Metrics">The errors of each metric that has rows.</param>
/// <param name="Range">The sizes of the designs; null if there is none.</param>
public sealed record ErrorLedger(int Designs, IReadOnlyList<MetricError> Metrics, ValidatedRange? Range)
{
    private static readonly Lazy<ErrorLedger> Embedded = new(() =>
        ErrorLedgerFile.ReadEmbedded("live") with { ScaleModels = ErrorLedgerFile.ReadEmbedded("scale") });

    /// <summary>The ledger of scenarios/validation/live, which the program contains.</summary>
    public static ErrorLedger Shipped => Embedded.Value;

    /// <summary>The ledger of large designs that ran in slow motion; null if there is none. They widen only the range of nodes, and no
    /// interval, because they saturate nothing.</summary>
    public ErrorLedger? ScaleModels { get; init; }

    /// <summary>The shipped ledger for an experiment's kind of clients, or null. It was measured with this project's node, so it says
    /// nothing about cost tables that describe other software.</summary>
    public static ErrorLedger? For(ExperimentDefinition experiment) => experiment.Costs is { Node.IsStated: true, Software: null }
        ? Shipped with { Metrics = [.. Shipped.Metrics.Select(metric => metric.For(experiment.Workload.Protocol.Polls()))] } : null;

    /// <summary>The interval of a metric; null if it has too few rows.</summary>
    public ErrorFactors? FactorsOf(LedgerMetric metric) => ErrorOf(metric)?.Factors;

    /// <summary>The errors of a metric; null if it has no rows.</summary>
    public MetricError? ErrorOf(LedgerMetric metric) => Metrics.FirstOrDefault(m => m.Metric == metric);

    /// <summary>Names what is far outside the validated range when a design commits a rate; null if nothing is.</summary>
    public string? Outside(ExperimentDefinition design, double tps) =>
        Range?.Outside(DesignSize.Of(design, tps), ScaleModels?.Range?.Most.Nodes ?? 0);
}
