namespace Aurigraph.Measurement;

/// <summary>What became of the executed transactions of one kind. Each counts once, however many nodes have executed it.</summary>
/// <param name="Kind">The name of the kind.</param>
/// <param name="Applied">Transactions that took effect.</param>
/// <param name="Declined">Transactions that the application declined, for example because the payer had too little.</param>
/// <param name="Invalid">Transactions that were malformed, or failed in the application.</param>
public sealed record KindOutcomes(string Kind, long Applied, long Declined, long Invalid)
{
    /// <summary>Adds up the counts that have the same kind.</summary>
    public static IReadOnlyList<KindOutcomes> Joined(IEnumerable<KindOutcomes> counts) =>
    [
        .. counts.GroupBy(one => one.Kind, StringComparer.Ordinal).OrderBy(same => same.Key, StringComparer.Ordinal)
            .Select(same => Total(same.Key, [.. same])),
    ];

    internal static KindOutcomes Total(string name, IReadOnlyList<KindOutcomes> counts) =>
        new(name, counts.Sum(one => one.Applied), counts.Sum(one => one.Declined), counts.Sum(one => one.Invalid));
}
