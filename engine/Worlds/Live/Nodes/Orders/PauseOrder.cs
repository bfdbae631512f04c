using Aurigraph.Units;

namespace Aurigraph.Live.Nodes.Orders;

/// <summary>Holds up the loop of the node, or lets it continue. Meanwhile the node reads no socket, fires no timer and runs no
/// actor.</summary>
/// <param name="IsPaused">Whether the node is held up from now on.</param>
public sealed record PauseOrder(bool IsPaused) : NodeOrder
{
    internal const string Name = "pause";

    /// <inheritdoc/>
    public override IEnumerable<NodeId> Named => [];

    /// <inheritdoc/>
    protected override string Word => Name;

    /// <inheritdoc/>
    protected override IEnumerable<string> Arguments => [IsPaused.ToString()];
}
