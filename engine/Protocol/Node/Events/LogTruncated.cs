using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator removed the end of its log. Raised before the entries that replace it.</summary>
/// <param name="Node">The node.</param>
/// <param name="Term">Its term.</param>
/// <param name="From">The first entry removed.</param>
public sealed record LogTruncated(NodeId Node, Term Term, LogIndex From) : NodeEvent(Node), IStoredEvent<LogTruncated>
{
    /// <inheritdoc/>
    public static byte Number => 12;

    /// <inheritdoc/>
    public override string Text => $"removes all entries from {From} on from its log, in term {Term}";

    /// <inheritdoc/>
    public static LogTruncated Read(NodeId node, ref EventReader fields) => new(node, fields.Term(), fields.Index());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(Term.Value).Long(From.Value);
}
