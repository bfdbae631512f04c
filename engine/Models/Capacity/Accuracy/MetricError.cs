using Aurigraph.Measurement.Accuracy;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>The errors of the projections of one metric, over the designs of a ledger of live runs.</summary>
/// <param name="Metric">The metric.</param>
/// <param name="Errors">(projected - measured) / measured of each row that counts; at least one. -1 if nothing was projected.</param>
public sealed record MetricError(LedgerMetric Metric, IReadOnlyList<double> Errors)
{
    /// <summary>The interval for a further design; null if there are too few rows.</summary>
    public ErrorFactors? Factors { get; } = FactorsOf(Errors);

    /// <summary>Mean of the absolute errors.</summary>
    public double MeanAbsolute => Errors.Average(Math.Abs);

    /// <summary>Mean of the signed errors.</summary>
    public double Bias => Errors.Average();

    /// <summary>The error that is furthest from 0.</summary>
    public double Worst => Errors.MaxBy(Math.Abs);

    /// <summary>The errors of the held-out rows of drawn designs, by metric. Metrics without such rows are left out.</summary>
    public static IReadOnlyList<MetricError> Of(IReadOnlyList<PredictedRow> rows) =>
    [
        .. LedgerMetric.All.Select(metric => new MetricError(metric,
                [.. rows.Where(r => r.Row is { IsDrawn: true, Use: RowUse.HeldOut } && r.Row.Metric == metric.Path).Select(r => r.Error)]))
            .Where(e => e.Errors.Count > 0),
    ];

    /// <summary>How the measurements lie in a given interval; null without one.</summary>
    public IntervalCoverage? Within(ErrorFactors? factors) => IntervalCoverage.Of([.. Errors.Select(e => (Ratio(e), factors))]);

    /// <summary>How each measurement lies in the interval of all the others; null if there are too few.</summary>
    public IntervalCoverage? LeavingOneOut() =>
        IntervalCoverage.Of([.. Errors.Select((e, left) => (Ratio(e), FactorsOf(Errors.Where((_, i) => i != left))))]);

    private static double Ratio(double error) => 1 / (1 + error);

    private static ErrorFactors? FactorsOf(IEnumerable<double> errors) => ErrorFactors.Of(errors.Select(Ratio).Where(double.IsFinite));
}
