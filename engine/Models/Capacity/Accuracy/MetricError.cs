using Aurigraph.Experiment;
using Aurigraph.Measurement.Accuracy;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>The errors of the projections of one metric, over the designs of a ledger of live runs.</summary>
/// <param name="Metric">The metric.</param>
/// <param name="Errors">(projected - measured) / measured of each row that counts; at least one. -1 if nothing was projected.</param>
/// <param name="Works">The work of each row; null if the error acts on the whole figure.</param>
public sealed record MetricError(LedgerMetric Metric, IReadOnlyList<double> Errors, IReadOnlyList<FinalityWork>? Works = null)
{
    /// <summary>Chance alone can shorten a percentile by more than all its work, and such a ratio has no logarithm.</summary>
    private const double WorkRatioMin = 0.01;

    private const int AlikeMin = 6;

    /// <summary>Whether the clients of each row sent single requests; null if the metric is not told apart by that.</summary>
    public IReadOnlyList<bool>? Singles { get; init; }

    /// <summary>The interval for a further design of which nothing is known; null if there are too few rows.</summary>
    public ErrorFactors? Factors => ErrorFactors.Of(Errors.Select(Ratio).Where(double.IsFinite));

    /// <summary>Mean of the absolute errors.</summary>
    public double MeanAbsolute => Errors.Average(Math.Abs);

    /// <summary>Mean of the signed errors.</summary>
    public double Bias => Errors.Average();

    /// <summary>The error that is furthest from 0.</summary>
    public double Worst => Errors.MaxBy(Math.Abs);

    /// <summary>The errors of the held-out rows of drawn designs, by metric. Metrics without such rows are left out.</summary>
    public static IReadOnlyList<MetricError> Of(IReadOnlyList<PredictedRow> rows) =>
    [
        .. from metric in LedgerMetric.All
           let own = rows.Where(r => r.Row is { IsDrawn: true, Use: RowUse.HeldOut } && r.Row.Metric == metric.Path).ToList()
           let works = own.Select(r => WorkOf(r.Row)).OfType<FinalityWork>().ToList()
           where own.Count > 0
           select new MetricError(metric, [.. own.Select(r => r.Error)], works.Count == own.Count ? works : null)
           {
               Singles = metric == LedgerMetric.Throughput ? [.. own.Select(r => IsSingle(r.Row.Protocol))] : null,
           },
    ];

    /// <summary>The errors of the rows with one kind of clients, or of all rows if too few have it. The highest throughput of single
    /// requests has a bias which that of batches does not share.</summary>
    public MetricError For(bool? singles)
    {
        double[] alike = [.. Errors.Where((_, row) => singles is not null && Singles?[row] == singles)];
        return alike.Length >= AlikeMin ? new MetricError(Metric, alike) : this;
    }

    /// <summary>The interval of measured / projected for a design, from the rows on its side of the limit, or from all if too few are.
    /// Null if there are too few rows, or the interval needs the work and the design has none.</summary>
    public ErrorFactors? FactorsAt(FinalityWork? work)
    {
        if (Works is not { } works)
            return Factors;
        if (work is null)
            return null;
        double[] RatiosOf(Func<FinalityWork, bool> counts) =>
            [.. Errors.Zip(works).Where(row => counts(row.Second)).Select(RatioOfWork).Where(double.IsFinite)];
        double[] alike = RatiosOf(other => other.IsNearLimit == work.IsNearLimit);
        // Near a limit a queue forms or it does not. No normal distribution fits that, so the interval is all that was seen.
        ErrorFactors? ofWork = alike.Length < AlikeMin ? ErrorFactors.Of(RatiosOf(_ => true))
            : work.IsNearLimit ? new ErrorFactors(alike.Min(), alike.Max()) : ErrorFactors.Of(alike);
        return ofWork is null ? null : work.Apply(ofWork);
    }

    /// <summary>How the measurements lie in the intervals from other errors; null without any.</summary>
    public IntervalCoverage? Within(MetricError? others) =>
        IntervalCoverage.Of([.. Errors.Select((e, row) => (Ratio(e), others?.For(Singles?[row]).FactorsAt(Works?[row])))]);

    /// <summary>How each measurement lies in the interval of all the others; null if there are too few.</summary>
    public IntervalCoverage? LeavingOneOut() =>
        IntervalCoverage.Of([.. Errors.Select((e, left) => (Ratio(e), Without(left).For(Singles?[left]).FactorsAt(Works?[left])))]);

    private static bool IsSingle(string? protocol) => Enum.GetValues<ClientProtocol>().Any(p => p.Polls() && p.Name() == protocol);

    private static double Ratio(double error) => 1 / (1 + error);

    private static double RatioOfWork((double Error, FinalityWork Work) row) =>
        Math.Max(WorkRatioMin, 1 + ((Ratio(row.Error) - 1) / row.Work.Share));

    private static FinalityWork? WorkOf(MeasuredRow row) => row is { WorkShare: { } share, Projected: { } milliseconds }
        ? FinalityWork.Of(share, milliseconds, row.Busiest ?? 0) : null;

    private MetricError Without(int row)
    {
        List<T>? Others<T>(IReadOnlyList<T>? rows) => rows?.Where((_, i) => i != row).ToList();
        return this with { Errors = Others(Errors)!, Works = Others(Works), Singles = Others(Singles) };
    }
}
