namespace Aurigraph.Reports.Trends;

/// <summary>A part of a trend in which the figure did not change.</summary>
/// <param name="First">Index of its first point.</param>
/// <param name="Count">Number of its points.</param>
/// <param name="Median">Median of the figure.</param>
/// <param name="IsAtLeast">Whether the median is only a lower bound.</param>
public sealed record TrendLevel(int First, int Count, double Median, bool IsAtLeast = false);
