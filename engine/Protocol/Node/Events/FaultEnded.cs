using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>An injected fault ends. Raised by the world that injects it.</summary>
/// <param name="Node">The first node of its target; none if it has no particular target.</param>
/// <param name="What">Describes the fault and its target.</param>
public sealed record FaultEnded(NodeId Node, string What) : NodeEvent(Node)
{
    /// <inheritdoc/>
    public override string Text => $"FAULT ends: {What}";
}
