using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator replaced its whole log with a snapshot.</summary>
/// <param name="Node">The node.</param>
/// <param name="Index">The last entry in the snapshot.</param>
/// <param name="Term">The term of that entry.</param>
public sealed record LogReplaced(NodeId Node, LogIndex Index, Term Term) : NodeEvent(Node), IStoredEvent<LogReplaced>
{
    /// <inheritdoc/>
    public static byte Number => 14;

    /// <inheritdoc/>
    public override string Text => $"replaces its log with a snapshot up to {Term}/{Index}";

    /// <inheritdoc/>
    public static LogReplaced Read(NodeId node, ref EventReader fields) => new(node, fields.Index(), fields.Term());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(Index.Value).Long(Term.Value);
}
