using Aurigraph.Node.Events;

namespace Aurigraph.Node.Ports;

/// <summary>Receives what happens on a node, for measurements, safety checks, journals and logs. Calls do not block and have no effect on
/// the node.</summary>
public interface INodeProbe
{
    /// <summary>Whether to raise <see cref="MessageReceived"/> as well.</summary>
    bool WantsMessages => false;

    /// <summary>Whether to raise <see cref="MessageSent"/> as well. Journals of live nodes do not store it.</summary>
    bool WantsSentMessages => false;

    /// <summary>Something happened.</summary>
    void On(NodeEvent nodeEvent);
}
