namespace Aurigraph.Node.Archives;

/// <summary>Entries that an archive lacks, although its node has passed them.</summary>
/// <param name="First">The first index that may be missing.</param>
/// <param name="Last">The last one. Entries without a batch or an operation are not archived, so not all in between are missing.</param>
/// <param name="HashBefore">The ledger's hash before the first; null beside an entry without a link.</param>
/// <param name="HashAfter">The ledger's hash after the last; null beside an entry without a link. Such a gap cannot be filled.</param>
public sealed record ArchiveGap(long First, long Last, ulong? HashBefore, ulong? HashAfter)
{
    /// <summary>What becomes of a gap, for messages.</summary>
    public const string Filling =
        "A running node fills a gap from other slim nodes and from validators. If none of them has the entries, the gap stays";

    /// <summary>Gaps that a message names one by one.</summary>
    private const int NamedMax = 10;

    /// <summary>Names one or more gaps, as a clause.</summary>
    public static string Describe(IReadOnlyList<ArchiveGap> gaps) =>
        $"the archive has {(gaps.Count == 1 ? "a gap" : $"{gaps.Count} gaps")}: it lacks {string.Join(", ", gaps.Take(NamedMax))}"
        + (gaps.Count > NamedMax ? " and more" : "");

    /// <inheritdoc/>
    public override string ToString() => First == Last ? $"entry {First}" : $"entries {First} to {Last}";
}
