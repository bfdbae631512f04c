using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node has refused a snapshot, because its disk has no room for it beside the old state.</summary>
/// <param name="Node">The node.</param>
/// <param name="Bytes">The size of the snapshot.</param>
/// <param name="LackingBytes">About how many more free bytes the disk needs; positive.</param>
public sealed record SnapshotLacksRoom(NodeId Node, long Bytes, long LackingBytes) : NodeEvent(Node), IStoredEvent<SnapshotLacksRoom>
{
    /// <inheritdoc/>
    public static byte Number => 41;

    /// <inheritdoc/>
    public override string Text => $"keeps its old state, because its disk lacks about {NumberFormat.Bytes(LackingBytes)} for a snapshot "
        + $"of {NumberFormat.Bytes(Bytes)}. Free that space or enlarge the disk, and the node catches up by itself";

    /// <inheritdoc/>
    public static SnapshotLacksRoom Read(NodeId node, ref EventReader fields) => new(node, fields.Long(), fields.Long());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(Bytes).Long(LackingBytes);
}
