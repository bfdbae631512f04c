namespace Aurigraph.Experiment;

/// <summary>The unit of a metric. It determines how the limit of a threshold is written.</summary>
public enum MetricUnit
{
    /// <summary>Milliseconds; limits are durations such as <c>200ms</c>.</summary>
    Milliseconds,

    /// <summary>Bytes; limits are sizes such as <c>76MB</c>.</summary>
    Bytes,

    /// <summary>Per second; limits are rates such as <c>900K/s</c>, where <c>/s</c> is optional.</summary>
    Rate,

    /// <summary>Bytes per second; limits are bandwidths such as <c>50MB/s</c>.</summary>
    BytesPerSecond,

    /// <summary>A ratio; limits are numbers such as <c>0.85</c> or <c>85%</c>.</summary>
    Ratio,

    /// <summary>A count or another plain number; limits are numbers such as <c>100K</c>.</summary>
    Count,
}
