using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>Something that happened on a node. Recorders, safety checkers, journals and logs all read the same events.</summary>
/// <remarks>To add an event, derive a record from this type and raise it where it happens. Implement <see cref="IStoredEvent{TSelf}"/>, so
/// that live runs keep it in their journals as well.</remarks>
/// <param name="Node">The node.</param>
public abstract record NodeEvent(NodeId Node)
{
    /// <summary>What happened, as it stands in a log behind the node's name. Made only when somebody reads it.</summary>
    public abstract string Text { get; }

    /// <summary>Whether only the full log contains this event: it happens for every batch or entry.</summary>
    public virtual bool IsDetail => false;

    /// <summary>Returns the event for a log or a report.</summary>
    /// <param name="time">When it happened, from the start of the run.</param>
    public RunEvent At(VirtualTime time) => new(time, Node, Text, IsDetail);

    /// <summary>Returns <see cref="Text"/>, preceded by the node.</summary>
    public sealed override string ToString() => $"{Node} {Text}";
}
