namespace Aurigraph.Rollout.Monitoring;

/// <summary>The type of a metric in the Prometheus text format.</summary>
public enum MetricKind
{
    /// <summary>Only rises, until the process restarts.</summary>
    Counter,

    /// <summary>Rises and falls.</summary>
    Gauge,

    /// <summary>Counts of samples up to each bound, with the sum and number of all samples.</summary>
    Histogram,
}
