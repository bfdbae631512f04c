using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator appended entries to its log, durable or not. Raised before a change of leader that came with it.</summary>
/// <param name="Node">The node.</param>
/// <param name="Term">Its term.</param>
/// <param name="Entries">The entries; at least one.</param>
public sealed record LogAppended(NodeId Node, Term Term, IReadOnlyList<LogEntry> Entries) : NodeEvent(Node), IStoredEvent<LogAppended>
{
    /// <inheritdoc/>
    public static byte Number => 11;

    /// <inheritdoc/>
    public override string Text => $"appends {EventText.Of(Entries)}";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static LogAppended Read(NodeId node, ref EventReader fields) => new(node, fields.Term(), fields.Entries());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(Term.Value).Entries(Entries);
}
