namespace Aurigraph.Experiment;

/// <summary>A limit on a metric of the summary.</summary>
/// <param name="Expression">As written, for example <c>finality.p95 &lt; 200ms</c>.</param>
/// <param name="Metric">The path of the metric, as written.</param>
/// <param name="Comparison">One of &lt; &lt;= &gt; &gt;= ==.</param>
/// <param name="Limit">The limit in the unit of the summary: milliseconds, bytes, per second, or a ratio.</param>
public sealed record Threshold(string Expression, string Metric, string Comparison, double Limit)
{
    private const string Finality = "finality.";

    /// <summary>Whether <see cref="Limit"/> is that of a <see cref="ScaleModel"/>, and so differs from the expression.</summary>
    public bool IsScaled { get; init; }

    /// <summary>The time of finality that has this upper limit, such as <c>p95</c> or <c>mean</c>; null if the threshold limits anything
    /// else.</summary>
    public string? LimitedFinality => Comparison is "<" or "<="
        && MetricTable.Find(Metric)?.Metric is { Unit: MetricUnit.Milliseconds } metric
        && metric.Path.StartsWith(Finality, StringComparison.Ordinal) ? metric.Path[Finality.Length..] : null;
}
