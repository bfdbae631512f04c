using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Events;

/// <summary>Writes the events of a run as text, one line for each.</summary>
/// <param name="filter">Which events to write.</param>
/// <param name="output">Receives the lines. The caller closes it.</param>
public sealed class EventLog(EventFilter filter, TextWriter output) : IEventLog
{
    /// <inheritdoc/>
    public bool WantsSentMessages => filter.IsFull;

    /// <inheritdoc/>
    public void Add(VirtualTime at, NodeEvent nodeEvent)
    {
        if (filter.Includes(at, nodeEvent))
            output.WriteLine(nodeEvent.At(at).Line);
    }
}
