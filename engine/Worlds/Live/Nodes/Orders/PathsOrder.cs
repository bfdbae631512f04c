using Aurigraph.Live.Network.Shaping;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes.Orders;

/// <summary>Replaces the rules for the connections of the node.</summary>
/// <param name="Rules">At most one for each peer; empty to end all network faults.</param>
public sealed record PathsOrder(IReadOnlyList<PathRule> Rules) : NodeOrder
{
    internal const string Name = "paths";

    /// <inheritdoc/>
    public override IEnumerable<NodeId> Named => Rules.Select(r => r.Peer);

    /// <inheritdoc/>
    protected override string Word => Name;

    /// <inheritdoc/>
    protected override IEnumerable<string> Arguments => Rules.Select(r => r.ToString());
}
