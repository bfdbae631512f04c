namespace Aurigraph.Live.Endpoints.Metrics;

/// <summary>Defines a metric: its name, its meaning and how to compute its values.</summary>
/// <param name="Name">Name with unit. Counters end in <c>_total</c>.</param>
/// <param name="Kind">Type of the metric.</param>
/// <param name="Help">Help text.</param>
/// <param name="Samples">Computes the values.</param>
internal sealed record MetricFamily(string Name, MetricKind Kind, string Help, Func<MetricSource, IEnumerable<MetricSample>> Samples);
