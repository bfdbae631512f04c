namespace Aurigraph.Rollout.Monitoring;

/// <summary>A metric that a node exposes under <c>/q/metrics</c>.</summary>
/// <param name="Name">The exposed name.</param>
/// <param name="Kind">The type.</param>
/// <param name="Label">The label that distinguishes its series; null if there is only one.</param>
/// <param name="Help">The meaning and the unit.</param>
public sealed record NodeMetric(string Name, MetricKind Kind, string? Label, string Help)
{
    /// <summary>Names of the series of this metric.</summary>
    public IReadOnlyList<string> Series => Kind == MetricKind.Histogram ? [$"{Name}_bucket", $"{Name}_sum", $"{Name}_count"] : [Name];
}
