namespace Aurigraph.Live.Endpoints.Metrics;

/// <summary>Type of a metric.</summary>
internal enum MetricKind
{
    /// <summary>A value that only increases while the process runs.</summary>
    Counter,

    /// <summary>A value that can go up and down.</summary>
    Gauge,

    /// <summary>Cumulative counts by upper bound, with the total count and sum.</summary>
    Histogram,
}
