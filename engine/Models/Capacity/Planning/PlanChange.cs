namespace Aurigraph.Capacity.Planning;

/// <summary>One change of a scenario.</summary>
/// <param name="Path">The scenario key, in the syntax of <c>--set</c>.</param>
/// <param name="From">The present value.</param>
/// <param name="To">The new value.</param>
public sealed record PlanChange(string Path, string From, string To)
{
    /// <summary>The change as an argument of <c>--set</c>.</summary>
    public string Setting => $"{Path}={To}";

    /// <summary>Changes that are made one after another, as one for each key that ends with another value.</summary>
    public static IReadOnlyList<PlanChange> Joined(IEnumerable<PlanChange> changes) =>
    [
        .. changes.GroupBy(change => change.Path, (_, same) => same.Last() with { From = same.First().From })
            .Where(change => change.From != change.To),
    ];

    /// <summary>The changes of a design as arguments of <c>--set</c>, with <c>[*]</c> where all items of a list change alike.</summary>
    public static IEnumerable<string> Briefly(IEnumerable<PlanChange> changes, Design design) =>
        from change in changes
        group change by (Key: PlanRules.WithoutIndexes(change.Path), change.To) into alike
        let items = PlanRules.Covers("deployment.hosts", alike.Key.Key) ? design.Hosts.Count
            : PlanRules.Covers("deployment.containers", alike.Key.Key) ? design.Counts.Count : 0
        from setting in items > 1 && alike.Count() == items
            ? [$"{alike.Key.Key.Replace("[]", "[*]", StringComparison.Ordinal)}={alike.Key.To}"] : alike.Select(one => one.Setting)
        select setting;

    /// <inheritdoc/>
    public override string ToString() => $"{Path}: {From} -> {To}";
}
