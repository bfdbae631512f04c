using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Units;
using Aurigraph.Worlds.Events;

namespace Aurigraph.History.Regression.Events;

/// <summary>Keeps some consecutive events of a run, then ends it.</summary>
/// <param name="first">Number of the first event to keep, from 0.</param>
/// <param name="end">Number after the last one.</param>
/// <param name="over">Cancelled when all are there.</param>
internal sealed class CapturedEvents(long first, long end, CancellationTokenSource over) : IEventLog
{
    private readonly List<RunEvent> _events = [];
    private long _count;

    /// <inheritdoc/>
    public bool WantsSentMessages => true;

    /// <summary>The events; fewer if the run ended before.</summary>
    public IReadOnlyList<RunEvent> Events => _events;

    /// <inheritdoc/>
    public void Add(VirtualTime at, NodeEvent nodeEvent)
    {
        if (_count >= first && _count < end)
            _events.Add(nodeEvent.At(at));
        if (++_count == end)
            over.Cancel();
    }
}
