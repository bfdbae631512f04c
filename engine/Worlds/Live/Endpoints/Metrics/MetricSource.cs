using Aurigraph.Live.Nodes;

namespace Aurigraph.Live.Endpoints.Metrics;

/// <summary>Input of all metrics, read at once so that they describe the same instant.</summary>
/// <param name="Node">Measurements of the node.</param>
/// <param name="Process">Measurements of its process.</param>
/// <param name="Resources">Descriptors, disk space and the memory of its container.</param>
/// <param name="Started">When the process started.</param>
/// <param name="Failures">Number of internal failures in endpoints.</param>
/// <param name="Refused">HTTP connections and requests refused before a handler saw them, by kind.</param>
internal sealed record MetricSource(
    NodeReading Node, ProcessReading Process, NodeResources Resources, DateTimeOffset Started, long Failures,
    IReadOnlyDictionary<string, long> Refused);
