using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Steps;

/// <summary>One way to say which targets are the same node.</summary>
/// <param name="Nodes">The targets of each node, by its name.</param>
/// <param name="Reason">Why targets in different places are one node, as a clause; null if the node or the mapping says so.</param>
internal sealed record NodeGrouping(ILookup<string, ScrapeTarget> Nodes, string? Reason)
{
    /// <summary>Pairs of one node's targets that were scraped side by side.</summary>
    public IEnumerable<(string Node, ScrapeTarget One, ScrapeTarget Other)> SideBySide => Nodes.SelectMany(node => node.SelectMany(
        (one, index) => node.Skip(index + 1).Where(one.Overlaps).Select(other => (node.Key, one, other))));

    /// <summary>Those of them that are not one process. A node may move, but two of its name at once are two networks.</summary>
    public IEnumerable<(string Node, ScrapeTarget One, ScrapeTarget Other)> Doubles => SideBySide.Where(p => !p.One.IsCopyOf(p.Other));

    /// <summary>The first grouping that gives a number of nodes without doubles; otherwise the one that best shows why none does.</summary>
    /// <param name="targets">The targets; at least one.</param>
    /// <param name="nodeLabel">The label that the mapping names for this; null for none.</param>
    /// <param name="count">The number of nodes in the scenario.</param>
    public static NodeGrouping Best(IReadOnlyList<ScrapeTarget> targets, string? nodeLabel, int count)
    {
        List<NodeGrouping> all = [.. All(targets, nodeLabel)];
        return all.Find(grouping => grouping.Fits(count)) ?? all.Find(grouping => grouping.Nodes.Count == count)
            ?? all.Where(grouping => !grouping.Doubles.Any()).MinBy(grouping => grouping.Nodes.Count) ?? all[0];
    }

    /// <summary>The node that a target names; none if it names none. Prometheus renames the label <c>node</c> if its target has one
    /// too, as in Kubernetes.</summary>
    public static NodeId IdOf(ScrapeTarget target, string? nodeLabel) =>
        NodeId.TryParse(target.Label(nodeLabel ?? "exported_node"), out NodeId id)
            || NodeId.TryParse(target.Label(nodeLabel ?? "node"), out id) ? id : NodeId.None;

    /// <summary>Whether it has so many nodes, and none of them twice.</summary>
    public bool Fits(int count) => Nodes.Count == count && !Doubles.Any();

    private static IEnumerable<NodeGrouping> All(IReadOnlyList<ScrapeTarget> targets, string? nodeLabel)
    {
        if (targets.All(t => !IdOf(t, nodeLabel).IsNone))
            return [By(t => IdOf(t, nodeLabel).ToString(), null)];
        if (nodeLabel is not null)
            return [By(t => t.Label(nodeLabel), null)];
        NodeGrouping[] byPod = targets.All(t => t.Pod.Length > 0) ? [By(t => t.Pod, "they have the same pod")] : [];
        NodeGrouping byAddress = By(t => t.Name, "they have the same address");
        // Where nothing moved and no pod has two addresses, both agree, and the addresses give names and order.
        bool isAtRest = targets.DistinctBy(t => (t.Pod, t.Name)).Count() == byAddress.Nodes.Count
            && byPod is [var pods] && pods.Nodes.Count == byAddress.Nodes.Count;
        Dictionary<string, string> firstPlaces = FirstPlaces(targets);
        return [.. isAtRest ? [] : byPod, byAddress, By(t => firstPlaces[t.Place], "each began when the one before had ended")];

        NodeGrouping By(Func<ScrapeTarget, string> name, string? reason) => new(targets.ToLookup(name, StringComparer.Ordinal), reason);
    }

    /// <summary>For each place, that of the first node in its line. A pod without a lasting name succeeds the one of its job and role
    /// that has been gone longest.</summary>
    private static Dictionary<string, string> FirstPlaces(IReadOnlyList<ScrapeTarget> targets)
    {
        Dictionary<string, string> firstPlaces = new(StringComparer.Ordinal);
        List<(string Place, string Job, string Role, int Last)> lines = [];
        foreach (IGrouping<string, ScrapeTarget> place in targets.OrderBy(t => t.First).GroupBy(t => t.Place, StringComparer.Ordinal))
        {
            (string job, string role) = (place.First().Address.Job, place.First().Label("role"));
            (int first, int last) = (place.Min(t => t.First), place.Max(t => t.Last));
            string line = lines.Where(l => l.Job == job && l.Role == role && first > 0 && l.Last <= first + 1 && l.Last < last)
                .OrderBy(l => l.Last).Select(l => l.Place).FirstOrDefault(place.Key);
            lines.RemoveAll(l => l.Place == line);
            lines.Add((line, job, role, last));
            firstPlaces[place.Key] = line;
        }
        return firstPlaces;
    }
}
