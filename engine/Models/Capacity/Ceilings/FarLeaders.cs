using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>The regions in which a leader makes finality slowest, because it is far from its quorum and from the admitting nodes. Any
/// validator can win an election, so a design must meet its limits with a leader there.</summary>
internal sealed class FarLeaders
{
    /// <summary>A guess: regions are alike if the shortest distance is at least this share of the longest.</summary>
    private const double DistanceShareMin = 0.95;

    // One place for each region that has validators, the slowest first.
    private readonly (Layout Layout, double Distance)[] _places;

    private FarLeaders((Layout Layout, double Distance)[] places) => _places = places;

    /// <summary>The layout with the slowest leader.</summary>
    public Layout Farthest => _places[0].Layout;

    /// <summary>The region of that leader; null if its container names none.</summary>
    public string? Region => RegionOf(Farthest);

    /// <summary>A validator in the slowest region that can lead; none if no region can.</summary>
    public NodeId Electable =>
        _places.Select(place => place.Layout).Where(CanLead).Select(layout => layout.Containers[layout.Leader].Nodes[0]).FirstOrDefault();

    /// <summary>Returns null if it does not matter which region leads.</summary>
    public static FarLeaders? Of(ExperimentDefinition experiment)
    {
        int[] leaders = [.. experiment.Deployment.Containers.Index().Where(container => container.Item.Role == NodeRole.Validator)
            .DistinctBy(container => container.Item.Region).Select(container => container.Index)];
        if (leaders.Length < 2)
            return null;
        IEnumerable<Layout> layouts = leaders.Select(leader => new Layout(experiment, leader));
        (Layout Layout, double Distance)[] places =
            [.. layouts.Select(layout => (layout, Seconds: Distance(layout))).OrderByDescending(place => place.Seconds)];
        return places[^1].Distance >= DistanceShareMin * places[0].Distance ? null : new FarLeaders(places);
    }

    /// <summary>A candidate gives up after an election timeout. A leader that checks its quorum steps down after the shortest.</summary>
    private static bool CanLead(Layout layout) => layout.Experiment.Consensus is var consensus
        && VoteSeconds(layout) < (consensus.CheckQuorum ? consensus.ElectionTimeoutMin : consensus.ElectionTimeoutMax).Seconds;

    private static double VoteSeconds(Layout layout) => LatencyFloor.Of(layout, tps: 1).Ordering;

    private static string? RegionOf(Layout layout) => layout.Containers[layout.Leader].Region;

    /// <summary>Seconds for the round trips from the leader to its quorum, and to the most distant admitting node.</summary>
    private static double Distance(Layout layout) =>
        VoteSeconds(layout) + layout.Origins.Max(origin => layout.RoundTrip(origin.Container, layout.Leader));
}
