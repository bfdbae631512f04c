namespace Aurigraph.Live.Endpoints.Metrics;

/// <summary>One value of a metric.</summary>
/// <param name="Suffix">Appended to the family's name: <c>_bucket</c>, <c>_sum</c> or <c>_count</c> for histograms, otherwise
/// empty.</param>
/// <param name="Label">Name of the label in addition to the constant ones; null for none.</param>
/// <param name="LabelValue">Value of that label.</param>
/// <param name="Value">The value.</param>
internal readonly record struct MetricSample(string Suffix, string? Label, string LabelValue, double Value);
