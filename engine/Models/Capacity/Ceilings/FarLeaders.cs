using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>The regions in which a leader makes finality slowest, because it is far from its quorum and from the admitting nodes. Any
/// validator can win an election, so a design must meet its limits with a leader there.</summary>
internal sealed class FarLeaders
{
    /// <summary>A guess: a region counts as far if its distance is at least this share of the longest.</summary>
    private const double DistanceShareMin = 0.95;

    // One place for each region that has validators, the slowest first.
    private readonly (Layout Layout, double Distance)[] _places;

    private FarLeaders((Layout Layout, double Distance)[] places) => _places = places;

    /// <summary>The layout with the slowest leader.</summary>
    public Layout Farthest => _places[0].Layout;

    /// <summary>The region of that leader; null if its container names none.</summary>
    public string? Region => RegionOf(Farthest);

    /// <summary>Returns null if it does not matter which region leads.</summary>
    public static FarLeaders? Of(ExperimentDefinition experiment)
    {
        int[] leaders = [.. experiment.Deployment.Containers.Index().Where(container => container.Item.Role == NodeRole.Validator)
            .DistinctBy(container => container.Item.Region).Select(container => container.Index)];
        if (leaders.Length < 2)
            return null;
        IEnumerable<Layout> layouts = leaders.Select(leader => new Layout(experiment, leader));
        var far = new FarLeaders([.. layouts.Select(layout => (layout, Seconds: Distance(layout))).OrderByDescending(p => p.Seconds)]);
        return far.IsFar(far._places[^1].Distance) ? null : far;
    }

    /// <summary>Whether a leader at a distance in seconds is about as slow as the slowest.</summary>
    public bool IsFar(double distance) => distance >= DistanceShareMin * _places[0].Distance;

    /// <summary>The distance of a leader in the region of a validator, in seconds.</summary>
    public double DistanceOf(NodeId validator)
    {
        string? region = Farthest.Experiment.Deployment.ContainerOf(validator).Region;
        return _places.First(place => RegionOf(place.Layout) == region).Distance;
    }

    private static string? RegionOf(Layout layout) => layout.Containers[layout.Leader].Region;

    /// <summary>Seconds for the round trips from the leader to its quorum, and to the most distant admitting node.</summary>
    private static double Distance(Layout layout) => LatencyFloor.Of(layout, tps: 1).Ordering
        + layout.Origins.Max(origin => layout.RoundTrip(origin.Container, layout.Leader));
}
