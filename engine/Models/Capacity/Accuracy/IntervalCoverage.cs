using Aurigraph.Units;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>How well intervals hold measurements.</summary>
/// <param name="Inside">Number of measurements inside their interval.</param>
/// <param name="Spans">For each measurement with an interval, the factor from its low end to its high end; at least one.</param>
public sealed record IntervalCoverage(int Inside, IReadOnlyList<double> Spans)
{
    /// <summary>Number of measurements with an interval.</summary>
    public int Rows => Spans.Count;

    /// <summary>The median of the spans.</summary>
    public double MedianSpan => Quantile.Median(Spans);

    /// <summary>The coverage of several metrics together; null if none has one.</summary>
    public static IntervalCoverage? Together(IEnumerable<IntervalCoverage?> parts) =>
        parts.OfType<IntervalCoverage>().ToList() is [_, ..] known
            ? new IntervalCoverage(known.Sum(p => p.Inside), [.. known.SelectMany(p => p.Spans)]) : null;

    internal static IntervalCoverage? Of(IReadOnlyList<(double Ratio, ErrorFactors? Factors)> rows) =>
        Together(rows.Select(r => r.Factors is { } factors ? new IntervalCoverage(factors.Holds(r.Ratio) ? 1 : 0, [factors.Span]) : null));
}
