using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator learned that entries are committed.</summary>
/// <param name="Node">The node.</param>
/// <param name="IsLeader">Whether it leads.</param>
/// <param name="Entries">The entries; at least one.</param>
public sealed record Committed(NodeId Node, bool IsLeader, IReadOnlyList<LogEntry> Entries) : NodeEvent(Node), IStoredEvent<Committed>
{
    /// <inheritdoc/>
    public static byte Number => 9;

    /// <inheritdoc/>
    public override string Text => $"counts {EventText.Of(Entries)} as committed";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static Committed Read(NodeId node, ref EventReader fields) => new(node, fields.Flag(), fields.Entries());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Flag(IsLeader).Entries(Entries);
}
