using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node replaced its state with a snapshot.</summary>
/// <param name="Node">The node.</param>
/// <param name="State">The new state.</param>
public sealed record SnapshotRestored(NodeId Node, LedgerState State) : NodeEvent(Node), IStoredEvent<SnapshotRestored>
{
    /// <inheritdoc/>
    public static byte Number => 15;

    /// <inheritdoc/>
    public override string Text => $"restores a snapshot up to {State.Applied}, state {State.Hash:x16}";

    /// <inheritdoc/>
    public static SnapshotRestored Read(NodeId node, ref EventReader fields) => new(node, fields.State());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.State(State);
}
