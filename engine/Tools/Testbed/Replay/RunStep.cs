using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Replay;

/// <summary>Something that happened to a node.</summary>
/// <param name="At">When, by the clock of the run.</param>
/// <param name="Node">The node.</param>
/// <param name="Event">What happened, with times since the start of the run; null if the node was started again.</param>
internal readonly record struct RunStep(VirtualTime At, NodeId Node, NodeEvent? Event)
{
    /// <summary>Whether it needs an earlier step that only the journals of a lost host could have.</summary>
    public bool IsCauseUnknown { get; init; }
}
