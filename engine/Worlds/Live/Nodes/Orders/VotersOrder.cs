using Aurigraph.Units;

namespace Aurigraph.Live.Nodes.Orders;

/// <summary>Sets the voters that the cluster should have. Has no effect on business and slim nodes.</summary>
/// <param name="Voters">At least one validator.</param>
public sealed record VotersOrder(IReadOnlyList<NodeId> Voters) : NodeOrder
{
    internal const string Name = "voters";

    /// <inheritdoc/>
    public override IEnumerable<NodeId> Named => Voters;

    /// <inheritdoc/>
    protected override string Word => Name;

    /// <inheritdoc/>
    protected override IEnumerable<string> Arguments => Voters.Select(v => v.ToString());
}
