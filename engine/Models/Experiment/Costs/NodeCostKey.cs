namespace Aurigraph.Experiment;

/// <summary>The description of a <see cref="NodeCost"/>.</summary>
/// <param name="Cost">The cost.</param>
/// <param name="Unit">What its value measures.</param>
/// <param name="Payer">The thread or the part of the machine that pays it.</param>
/// <param name="Meaning">A sentence for the manual and the schema.</param>
public sealed record NodeCostKey(NodeCost Cost, NodeCostUnit Unit, CostPayer Payer, string Meaning)
{
    /// <summary>All keys, in the order of <see cref="NodeCost"/>.</summary>
    public static IReadOnlyList<NodeCostKey> All => NodeCostRows.All;

    /// <summary>The key in cost tables.</summary>
    public string Name { get; } = NameOf(Cost);

    /// <summary>A guess of its order of magnitude, in its unit. The fit to the reference networks starts from it. Null if the cost is
    /// found in another way.</summary>
    public double? Prior { get; init; }

    /// <summary>The resources that carry more if the cost falls.</summary>
    public LimitedResources Limits { get; init; }

    /// <summary>The clients that cause it; none if it does not depend on the clients.</summary>
    public CostCauses CausedBy { get; init; }

    /// <summary>Whether studies draw it from its uncertainty. That is so for the costs that grow with the load.</summary>
    public bool IsDrawn { get; init; }

    /// <summary>The key of a cost, which is the name of its member in camel case.</summary>
    public static string NameOf(Enum cost)
    {
        string name = cost.ToString();
        return char.ToLowerInvariant(name[0]) + name[1..];
    }

    /// <summary>The costs whose description meets a condition.</summary>
    public static NodeCost[] Where(Func<NodeCostKey, bool> condition) => [.. All.Where(condition).Select(key => key.Cost)];
}

/// <summary>What the value of a <see cref="NodeCost"/> measures.</summary>
public enum NodeCostUnit
{
    /// <summary>CPU time in nanoseconds. It depends on the speed of the core.</summary>
    Cpu,

    /// <summary>Elapsed time in nanoseconds.</summary>
    Time,

    /// <summary>Bytes.</summary>
    Bytes,

    /// <summary>A number without a unit.</summary>
    Number,
}
