using System.Globalization;
using Aurigraph.Storage.Faults;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes.Orders;

/// <summary>Makes requests to the disk of the node fail, hang or take longer, or ends that.</summary>
/// <param name="Troubles">What is wrong with the disk from now on.</param>
public sealed record DiskOrder(DiskTroubles Troubles) : NodeOrder
{
    internal const string Name = "disk";

    /// <summary>The speed of its writes from now on, in (0, 1].</summary>
    public double Speed { get; init; } = 1;

    /// <inheritdoc/>
    public override IEnumerable<NodeId> Named => [];

    /// <inheritdoc/>
    protected override string Word => Name;

    /// <inheritdoc/>
    protected override IEnumerable<string> Arguments =>
        Speed < 1 ? [TroublesText, Speed.ToString(CultureInfo.InvariantCulture)] : [TroublesText];

    private string TroublesText => ((int)Troubles).ToString(CultureInfo.InvariantCulture);
}
