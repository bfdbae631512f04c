using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Events;

/// <summary>Receives all events of a run, simulated or live, in order of time.</summary>
public interface IEventLog
{
    /// <summary>Whether to add <see cref="MessageSent"/> as well. Only simulations do.</summary>
    bool WantsSentMessages => false;

    /// <summary>Something happened.</summary>
    /// <param name="at">When, from the start of the run.</param>
    /// <param name="nodeEvent">The event.</param>
    void Add(VirtualTime at, NodeEvent nodeEvent);
}
