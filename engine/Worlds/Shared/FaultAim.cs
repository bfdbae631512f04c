using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Worlds;

/// <summary>The nodes that one firing of a fault hits.</summary>
/// <param name="Shown">The fault for reports: if it has several targets, they name the nodes that were chosen.</param>
/// <param name="Nodes">The nodes of each target, in the order of the targets.</param>
public sealed record FaultAim(Fault Shown, IReadOnlyList<IReadOnlyList<NodeId>> Nodes)
{
    /// <summary>The paths between the ends of a link or reset; null for other faults.</summary>
    public LinkPaths? Paths { get; init; }

    /// <summary>Why the fault cannot fire, such as "no follower is left for it"; null if it can.</summary>
    public string? Obstacle { get; init; }

    /// <summary>The nodes in each group of a partition, without those that "rest" stands for.</summary>
    public IEnumerable<IEnumerable<NodeId>> GroupsOf(PartitionFault partition) =>
        Regrouped(partition, Nodes).Select(group => group.SelectMany(nodes => nodes).Distinct());

    /// <summary>Arranges one item for each target of a partition in its groups.</summary>
    internal static IReadOnlyList<IReadOnlyList<T>> Regrouped<T>(PartitionFault partition, IEnumerable<T> items)
    {
        Queue<T> left = new(items);
        return [.. partition.Groups.Select(group => (IReadOnlyList<T>)[.. group.Select(_ => left.Dequeue())])];
    }
}
