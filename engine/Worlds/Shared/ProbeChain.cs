using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;

namespace Aurigraph.Worlds;

/// <summary>Passes every event to two probes in order: the first has recorded an event before the second acts on it.</summary>
public sealed class ProbeChain(INodeProbe first, INodeProbe second) : INodeProbe
{
    /// <inheritdoc/>
    public bool WantsMessages => first.WantsMessages || second.WantsMessages;

    /// <inheritdoc/>
    public bool WantsSentMessages => first.WantsSentMessages || second.WantsSentMessages;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        first.On(nodeEvent);
        second.On(nodeEvent);
    }
}
