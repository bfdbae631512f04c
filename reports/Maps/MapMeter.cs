using Aurigraph.Measurement;

namespace Aurigraph.Reports.Maps;

/// <summary>The resources that a map shows, in the order of its columns.</summary>
internal enum MapResource
{
    Cores,
    Memory,
    Disk,
    Nic,
}

/// <summary>One resource of a host or a container, or of several equal ones.</summary>
/// <param name="Resource">Which resource it is.</param>
/// <param name="Size">How much there is of it, with the unit.</param>
internal sealed record MapMeter(MapResource Resource, string Size)
{
    /// <summary>The highest share that an owner used, from 0, and above 1 if memory does not suffice; null without a measurement.</summary>
    public double? Share { get; private init; }

    /// <summary>The IDs of the hosts or containers in which it was full.</summary>
    public IReadOnlyList<string> FullIn { get; private init; } = [];

    /// <summary>The meter with what its owner used; a share of null leaves it without a measurement. Work queues before a resource is
    /// always busy, but memory serves until none is left.</summary>
    public MapMeter UsedBy(string owner, double? share) =>
        this with { Share = share, FullIn = share >= (Resource == MapResource.Memory ? 1 : LoadShares.Saturated) ? [owner] : [] };

    /// <summary>One meter for the same resource of equal owners, of which there is at least one.</summary>
    public static MapMeter Merged(IReadOnlyList<MapMeter> equal) =>
        equal[0] with { Share = equal.Max(meter => meter.Share), FullIn = [.. equal.SelectMany(meter => meter.FullIn)] };
}
