using Aurigraph.Units;

namespace Aurigraph.Live.Nodes.Orders;

/// <summary>Breaks the connections on which the node sends to a peer. What is queued or under way is lost.</summary>
/// <param name="Peer">The peer.</param>
public sealed record ResetOrder(NodeId Peer) : NodeOrder
{
    internal const string Name = "reset";

    /// <inheritdoc/>
    public override IEnumerable<NodeId> Named => [Peer];

    /// <inheritdoc/>
    protected override string Word => Name;

    /// <inheritdoc/>
    protected override IEnumerable<string> Arguments => [Peer.ToString()];
}
