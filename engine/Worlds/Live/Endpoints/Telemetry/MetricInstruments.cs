using System.Diagnostics.Metrics;
using Aurigraph.Live.Endpoints.Metrics;
using Aurigraph.Units;

namespace Aurigraph.Live.Endpoints.Telemetry;

/// <summary>Exposes the metrics of <see cref="NodeMetrics"/> as observable instruments. There are no observable histograms, so a histogram
/// becomes three counters, as in the Prometheus format.</summary>
internal sealed class MetricInstruments : IDisposable
{
    /// <summary>Instruments that are read within this time share one reading.</summary>
    private static readonly TimeSpan SameReading = TimeSpan.FromMilliseconds(50);

    private readonly EndpointContext _context;
    private readonly Meter _meter;
    private readonly KeyValuePair<string, object?>[] _tags;
    private readonly Lock _lock = new();
    private MetricSource? _source;
    private long _readAt;

    public MetricInstruments(EndpointContext context)
    {
        _context = context;
        NodeId node = context.View.Id;
        _tags = [new(NodeMetrics.NodeLabel, node.ToString()), new(NodeMetrics.RoleLabel, node.Role.ToString().ToLowerInvariant())];
        _meter = new Meter(NameFor(node), context.View.Identity.Version);
        foreach (MetricFamily family in NodeMetrics.All)
            Create(family);
    }

    /// <summary>Name of a node's meter. It tells nodes in the same process apart.</summary>
    public static string NameFor(NodeId node) => $"Aurigraph.Live.{node}";

    public void Dispose() => _meter.Dispose();

    private void Create(MetricFamily family)
    {
        switch (family.Kind)
        {
            case MetricKind.Counter:
                _meter.CreateObservableCounter(family.Name, () => Observe(family, ""), description: family.Help);
                break;
            case MetricKind.Gauge:
                _meter.CreateObservableGauge(family.Name, () => Observe(family, ""), description: family.Help);
                break;
            case MetricKind.Histogram:
                foreach (string suffix in (string[])["_bucket", "_sum", "_count"])
                    _meter.CreateObservableCounter(family.Name + suffix, () => Observe(family, suffix), description: family.Help);
                break;
            default:
                throw new InvariantException($"{family.Name} is of type {family.Kind}, which has no instrument.");
        }
    }

    private IEnumerable<Measurement<double>> Observe(MetricFamily family, string suffix)
    {
        foreach (MetricSample sample in family.Samples(Source()))
        {
            if (sample.Suffix == suffix)
                yield return new Measurement<double>(sample.Value,
                    sample.Label is null ? _tags : [.. _tags, new(sample.Label, sample.LabelValue)]);
        }
    }

    private MetricSource Source()
    {
        lock (_lock)
        {
            if (_source is null || _context.Settings.Clock.GetElapsedTime(_readAt) > SameReading)
            {
                _source = _context.Measure();
                _readAt = _context.Settings.Clock.GetTimestamp();
            }
            return _source;
        }
    }
}
