using Aurigraph.Units;

namespace Aurigraph.Live.Nodes.Orders;

/// <summary>Makes the node hand over leadership. Has no effect if it does not lead.</summary>
/// <param name="To">The next leader.</param>
public sealed record HandOverOrder(NodeId To) : NodeOrder
{
    internal const string Name = "hand-over";

    /// <inheritdoc/>
    public override IEnumerable<NodeId> Named => [To];

    /// <inheritdoc/>
    protected override string Word => Name;

    /// <inheritdoc/>
    protected override IEnumerable<string> Arguments => [To.ToString()];
}
