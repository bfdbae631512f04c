using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>Entries are on a validator's disk. They replaced everything there from the first of them on.</summary>
/// <param name="Node">The node.</param>
/// <param name="Entries">The entries; at least one.</param>
public sealed record Durable(NodeId Node, IReadOnlyList<LogEntry> Entries) : NodeEvent(Node), IStoredEvent<Durable>
{
    /// <inheritdoc/>
    public static byte Number => 16;

    /// <inheritdoc/>
    public override string Text => $"has {EventText.Of(Entries)} on disk";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static Durable Read(NodeId node, ref EventReader fields) => new(node, fields.Entries());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Entries(Entries);
}
