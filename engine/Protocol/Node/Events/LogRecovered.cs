using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator started with this log, all of it durable.</summary>
/// <param name="Node">The node.</param>
/// <param name="After">The index that the log begins after: that of a snapshot, else 0.</param>
/// <param name="AfterTerm">The term there.</param>
/// <param name="Entries">The log.</param>
public sealed record LogRecovered(NodeId Node, LogIndex After, Term AfterTerm, IReadOnlyList<LogEntry> Entries)
    : NodeEvent(Node), IStoredEvent<LogRecovered>
{
    /// <inheritdoc/>
    public static byte Number => 10;

    /// <inheritdoc/>
    public override string Text => $"starts with {EventText.Of(Entries)} in its log, which begins after {AfterTerm}/{After}";

    /// <inheritdoc/>
    public static LogRecovered Read(NodeId node, ref EventReader fields) => new(node, fields.Index(), fields.Term(), fields.Entries());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(After.Value).Long(AfterTerm.Value).Entries(Entries);
}
