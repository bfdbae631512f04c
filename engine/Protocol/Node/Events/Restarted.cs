using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node started again from a checkpoint. Live business and slim nodes also report their first start.</summary>
/// <param name="Node">The node.</param>
/// <param name="State">The state in the checkpoint.</param>
public sealed record Restarted(NodeId Node, LedgerState State) : NodeEvent(Node), IStoredEvent<Restarted>
{
    /// <inheritdoc/>
    public static byte Number => 21;

    /// <inheritdoc/>
    public override string Text =>
        State.Applied == LogIndex.Zero ? "starts without a checkpoint" : $"starts again from its checkpoint at {State.Applied}";

    /// <inheritdoc/>
    public static Restarted Read(NodeId node, ref EventReader fields) => new(node, fields.State());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.State(State);
}
