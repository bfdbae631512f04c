using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>The regions in which a leader makes finality slowest, because it is far from its quorum and from the admitting nodes. Any
/// validator can win an election, so a design must meet its limits with a leader there.</summary>
internal sealed class FarLeaders
{
    /// <summary>A guess: a region counts as far if its distance is at least this share of the longest.</summary>
    private const double DistanceShareMin = 0.95;

    private readonly Deployment _deployment;
    private readonly string?[] _regions;

    private FarLeaders(Layout farthest, string?[] regions) =>
        (Farthest, _deployment, _regions) = (farthest, farthest.Experiment.Deployment, regions);

    /// <summary>The layout with the slowest leader.</summary>
    public Layout Farthest { get; }

    /// <summary>Returns null if it does not matter which region leads.</summary>
    public static FarLeaders? Of(ExperimentDefinition experiment)
    {
        int[] leaders = [.. experiment.Deployment.Containers.Index().Where(container => container.Item.Role == NodeRole.Validator)
            .DistinctBy(container => container.Item.Region).Select(container => container.Index)];
        if (leaders.Length < 2)
            return null;
        (Layout Layout, double Distance)[] places =
            [.. leaders.Select(leader => new Layout(experiment, leader)).Select(layout => (layout, Distance(layout)))];
        (Layout farthest, double longest) = places.MaxBy(place => place.Distance);
        string?[] regions = [.. places.Where(place => place.Distance >= DistanceShareMin * longest)
            .Select(place => place.Layout.Containers[place.Layout.Leader].Region)];
        return regions.Length == places.Length ? null : new FarLeaders(farthest, regions);
    }

    /// <summary>Whether a validator is in one of the regions.</summary>
    public bool Contains(NodeId validator) => _regions.Contains(_deployment.ContainerOf(validator).Region);

    /// <summary>Seconds for the round trips from the leader to its quorum, and to the most distant admitting node.</summary>
    private static double Distance(Layout layout) => LatencyFloor.Of(layout, tps: 1).Ordering
        + layout.Origins.Max(origin => layout.RoundTrip(origin.Container, layout.Leader));
}
