using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Learns how long transactions wait when nothing is wrong, to tell a slow network from one that stands still. An outage must not
/// excuse itself or another one. So only batches that met no fault and no election count, and a pause never counts as queueing.</summary>
internal sealed class OrdinaryWaits
{
    private readonly NodeMap<Duration?> _quickest = new();
    private readonly LatencyHistogram _queueing = new();

    /// <summary>The shortest wait of a batch; zero without one. A backlog does not change it.</summary>
    public Duration Quickest => _quickest.Min() ?? Duration.Zero;

    /// <summary>The wait that distance or load explain: the shortest one at the slowest node, or the median time in queues.</summary>
    public Duration Explained => Duration.Max(_quickest.Max() ?? Duration.Zero, _queueing.Percentile(50) ?? Duration.Zero);

    /// <summary>A batch that met no fault and no election became final.</summary>
    /// <param name="node">The node that admitted it.</param>
    /// <param name="wait">How long it waited; not negative.</param>
    /// <param name="longestPause">The longest part of that in which nothing became final; at most <paramref name="wait"/>.</param>
    public void Add(NodeId node, Duration wait, Duration longestPause)
    {
        ref Duration? quickest = ref _quickest.At(node);
        quickest = Duration.Min(quickest ?? wait, wait);
        _queueing.Record(wait - longestPause);
    }
}
