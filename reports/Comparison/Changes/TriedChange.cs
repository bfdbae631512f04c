namespace Aurigraph.Reports.Comparison.Changes;

/// <summary>One change from scenario A to B, tried by itself.</summary>
/// <param name="Keys">The keys that change; several if they are valid only together.</param>
/// <param name="Needs">Keys of B that both sides have, because the change cannot run without them; mostly empty.</param>
/// <param name="From">The values in A.</param>
/// <param name="To">The values in B.</param>
/// <param name="Before">The runs of A, with the needs, one for each seed.</param>
/// <param name="After">The same runs with the change.</param>
public sealed record TriedChange(IReadOnlyList<string> Keys, IReadOnlyList<string> Needs, string From, string To,
    IReadOnlyList<TriedRun> Before, IReadOnlyList<TriedRun> After)
{
    /// <summary>The keys as one text.</summary>
    public string Name => string.Join(" + ", Keys);

    /// <summary>Whether every seed has the same trace with and without the change. Memory may still differ.</summary>
    public bool HasSameTrace => Before.Zip(After).All(p => p.First.Trace == p.Second.Trace);

    /// <summary>Whether trace and figures are the same for every seed.</summary>
    public bool HasNoEffect => Before.SequenceEqual(After);
}
