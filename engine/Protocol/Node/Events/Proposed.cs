using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A leader appended an entry to its log.</summary>
/// <param name="Node">The node.</param>
/// <param name="Term">Its term.</param>
/// <param name="Index">The index of the entry.</param>
public sealed record Proposed(NodeId Node, Term Term, LogIndex Index) : NodeEvent(Node), IStoredEvent<Proposed>
{
    /// <inheritdoc/>
    public static byte Number => 8;

    /// <inheritdoc/>
    public override string Text => $"proposes entry {Term}/{Index}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static Proposed Read(NodeId node, ref EventReader fields) => new(node, fields.Term(), fields.Index());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(Term.Value).Long(Index.Value);
}
