using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>Groups of nodes cannot reach each other.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Groups">The targets in each group. The word "rest" stands for all nodes in no other group.</param>
/// <param name="OneWay">Whether only traffic from the first group to the others is cut.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record PartitionFault(
    Duration At, IReadOnlyList<IReadOnlyList<string>> Groups, bool OneWay, Duration For, Duration? Every, Duration? Until)
    : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static PartitionFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        IReadOnlyList<IReadOnlyList<string>> groups =
            fields.Groups("partition", "Groups that cannot reach each other. `rest` stands for all nodes in no other group. " +
                "Without it, a node in no group is a bridge: it reaches all others.");
        bool oneWay = fields.Flag("oneWay", "Whether only traffic from the first group to the others is cut.");
        return new PartitionFault(at, groups, oneWay, fields.For(), every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => For;

    /// <inheritdoc/>
    /// <remarks>These are the nodes outside the group with the most validators.</remarks>
    public override IEnumerable<string> Disturbs(Deployment deployment)
    {
        HashSet<NodeId> named = [.. Groups.SelectMany(g => g).SelectMany(deployment.NodesOf)];
        string[][] groups = [.. Groups.Select(g => g.SelectMany(t => Members(t)).ToArray())];
        string[] largest = groups.MaxBy(g => g.Count(n => n.StartsWith("validator", StringComparison.Ordinal)))!;
        return groups.Where(g => g != largest).SelectMany(g => g);

        IEnumerable<string> Members(string target) => target switch
        {
            Leader or Follower => [target],
            "rest" => deployment.AllNodes.Where(n => !named.Contains(n)).Select(n => n.ToString()),
            _ => deployment.NodesOf(target).Select(n => n.ToString()),
        };
    }

    /// <inheritdoc/>
    public override IEnumerable<string> GatewayTargets() => Groups.SelectMany(group => group);

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => 
        $"partition {string.Join(OneWay ? " / " : " | ", Groups.Select(g => string.Join(", ", g)))}{(OneWay ? " (one way)" : "")}";
}
