using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A slim node has stored entries that a snapshot had skipped or its archive had lost.</summary>
/// <param name="Node">The node.</param>
/// <param name="First">The first index that is no longer missing.</param>
/// <param name="Last">The last one.</param>
public sealed record GapFilled(NodeId Node, LogIndex First, LogIndex Last) : NodeEvent(Node), IStoredEvent<GapFilled>
{
    /// <inheritdoc/>
    public static byte Number => 43;

    /// <inheritdoc/>
    public override string Text => $"fills in the entries {First} to {Last} of its archive";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static GapFilled Read(NodeId node, ref EventReader fields) => new(node, fields.Index(), fields.Index());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(First.Value).Long(Last.Value);
}
