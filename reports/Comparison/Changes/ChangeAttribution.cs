using Aurigraph.Reports.Model;

namespace Aurigraph.Reports.Comparison.Changes;

/// <summary>The difference between two scenarios, attributed to the changes between them. For each seed and figure, the effects of the
/// changes and the interaction add up to the whole difference.</summary>
/// <param name="NameA">The first scenario, as the user named it.</param>
/// <param name="NameB">The second.</param>
/// <param name="Seeds">The seeds; every list of runs has one run for each, in this order.</param>
/// <param name="A">The runs of the first scenario.</param>
/// <param name="B">The runs of the second.</param>
/// <param name="Changes">The changes.</param>
public sealed record ChangeAttribution(string NameA, string NameB, IReadOnlyList<ulong> Seeds, IReadOnlyList<TriedRun> A,
    IReadOnlyList<TriedRun> B, IReadOnlyList<TriedChange> Changes)
{
    /// <summary>The caveats of both scenarios.</summary>
    public required Caveats Caveats { get; init; }

    /// <summary>Each scenario with a safety violation: its name, the seed and the violation.</summary>
    public IReadOnlyList<string> Violations => [.. Tried.SelectMany(t => t.Runs.Zip(Seeds).Where(r => r.First.Violation is not null).Take(1)
        .Select(r => $"{t.Name}, seed {r.Second}: {r.First.Violation}"))];

    /// <summary>A, B and the scenarios with one change. If there is only one change, it gives B.</summary>
    internal IReadOnlyList<(string Name, IReadOnlyList<TriedRun> Runs)> Tried =>
        [(NameA, A), (NameB, B), .. Changes.Where(_ => Changes.Count > 1).Select(c => ($"{NameA} with {c.Name} of {NameB}", c.After))];

    /// <summary>The changes, the one with the largest clear effect first, and those without any effect last.</summary>
    internal IEnumerable<TriedChange> Ranked => Changes.OrderBy(c => c.HasNoEffect)
        .ThenByDescending(c => AttributedFigure.All.Max(f => Weight(c, f)));

    /// <summary>The size of a clear effect relative to the larger figure of A and B; otherwise 0.</summary>
    internal double Weight(TriedChange change, AttributedFigure figure) =>
        figure.Between(change.Before, change.After) is { IsClear: true } effect
            && Math.Max(figure.Mean(A) ?? 0, figure.Mean(B) ?? 0) is > 0 and var scale ? Math.Abs(effect.Mean) / scale : 0;

    /// <summary>The whole difference minus the effects of all changes; null if one of them is unknown.</summary>
    internal PairedDifference? Interaction(AttributedFigure figure) => PairedDifference.Of(Enumerable.Range(0, Seeds.Count).Select(seed =>
        Changes.Where(c => !c.HasNoEffect).Aggregate(figure.Of(B[seed]) - figure.Of(A[seed]),
            (rest, change) => rest - (figure.Of(change.After[seed]) - figure.Of(change.Before[seed])))));
}
