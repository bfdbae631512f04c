using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>An injected fault begins. Raised by the world that injects it.</summary>
/// <param name="Node">The first node of its target; none if it has no particular target.</param>
/// <param name="Kind">The name of its kind, such as "crash".</param>
/// <param name="What">Describes the fault and its target.</param>
/// <param name="End">When it will end: now if it only happens once, never if that is unknown.</param>
public sealed record FaultBegan(NodeId Node, string Kind, string What, VirtualTime End) : NodeEvent(Node)
{
    /// <inheritdoc/>
    public override string Text => $"FAULT begins: {What}";
}
