using System.Collections.Concurrent;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Finds the best design of a space by closed forms. From each start, it takes the best option of one axis after the other,
/// until none is better. A design that misses the target is better the less it misses it, which leads the search to those that reach it.
/// The result does not depend on the number of cores, unless the deadline ends the search.</summary>
/// <param name="space">The designs.</param>
/// <param name="target">The target.</param>
/// <param name="aim">What makes one design better than another.</param>
/// <param name="margin">How far ceilings must lie above the target.</param>
internal sealed class DesignSearch(DesignSpace space, PlanTarget target, PlanAim aim, Margin margin)
{
    /// <summary>A search for any design gives up after so many. It answers for each draw of the inputs, so it must be quick.</summary>
    private const int QuickTries = 60;

    /// <summary>Limits of a single validator, which business and slim nodes do not affect.</summary>
    private static readonly string[] OfValidator =
        [Resources.LogWriter, Resources.Apply, Resources.StoreReads, Resources.StoreMerging, Resources.Checkpoints];

    private readonly Appraisal _appraisal = new(space, target, aim, margin);

    private readonly ConcurrentDictionary<string, Candidate?> _tried = new(StringComparer.Ordinal);

    /// <summary>Whether the search ends at the first design that reaches the target.</summary>
    public bool AnyWillDo { get; init; }

    /// <summary>Whether it takes the best option of each axis only once, which is enough for an estimate from a good start.</summary>
    public bool IsRough { get; init; }

    /// <summary>Choices whose layouts are left out.</summary>
    public IReadOnlyList<int[]> Barred { get; init; } = [];

    /// <summary>Returns the best design; null if none tolerates enough.</summary>
    /// <param name="near">Choices to start from; none to start from the scenario and from a lean design.</param>
    public Candidate? Run(params int[][] near)
    {
        Candidate? best = null;
        int[] unchanged = new int[space.Sizes.Count];
        foreach (int[] start in near.Length > 0 ? near : AnyWillDo ? [space.Lean, unchanged] : new[] { unchanged, space.Lean })
        {
            best = Candidate.Better(best, Descend(start));
            if (IsOver(best))
                break;
        }
        return best is not null && space.Rules.Machines is not null && !IsRough ? WithOtherCounts(best) : best;
    }

    /// <summary>Validators serve the business nodes and share machines with them, so another number of one may pay only together with
    /// another number of the other.</summary>
    private Candidate? WithOtherCounts(Candidate best)
    {
        Candidate? other =
            TryAll(space.WithOtherCounts(best.Choice), _appraisal.PriceMax(best)).Aggregate((Candidate?)best, Candidate.Better);
        return ReferenceEquals(other, best) ? best : Descend(other!.Choice);
    }

    private bool IsOver(Candidate? best) => best is { Reaches: true } ? AnyWillDo || space.Rules.Deadline.IsCancellationRequested
        : AnyWillDo && (_tried.Count >= QuickTries || (best is not null && IsHopeless(best)));

    /// <summary>A validator that has a process and the best disk to itself cannot log or apply any faster.</summary>
    private static bool IsHopeless(Candidate candidate) =>
        candidate.Lacks.Any(l => l.Key is Resources.LogWriter or Resources.Apply && l.Value > 1.05)
        && candidate.Design.Entries.All(c => c.Role != NodeRole.Validator || c.Nodes.Count == c.Processes);

    private IEnumerable<int> Options(Candidate? best, int[] from, int axis) =>
        best is { Lacks.Count: > 0 } && best.Lacks.Keys.All(OfValidator.Contains) && DesignSpace.IsOfFollowers(axis) ? []
        : Enumerable.Range(0, space.Sizes[axis]).Where(option => option != from[axis]);

    private Candidate? Descend(int[] start)
    {
        Candidate? best = Try(start, double.PositiveInfinity);
        IReadOnlyList<int> sizes = space.Sizes;
        // Ends after a whole round without a better design.
        for (int axis = 0, unchanged = 0; unchanged < sizes.Count && !IsOver(best); axis = (axis + 1) % sizes.Count)
        {
            if (space.Rules.Deadline.IsCancellationRequested)
                break;
            (int[] from, int along, double priceMax) = (best?.Choice ?? start, axis, _appraisal.PriceMax(best));
            IEnumerable<int[]> choices = Options(best, from, axis)
                .Select(option => (int[])[.. from[..along], option, .. from[(along + 1)..]])
                .Where(choice => best is null || space.IsNear(choice, best.Design));
            Candidate? next = TryAll(choices, priceMax).Aggregate(best, Candidate.Better);
            (unchanged, best) = (IsRough || ReferenceEquals(next, best) ? unchanged + 1 : 1, next);
        }
        return best;
    }

    /// <summary>Tries choices side by side. If any design will do, it tries one after the other, up to the first that reaches the
    /// target.</summary>
    private List<Candidate?> TryAll(IEnumerable<int[]> choices, double priceMax)
    {
        if (!AnyWillDo)
            return [.. choices.ToList().AsParallel().AsOrdered().Select(choice => Try(choice, priceMax))];
        List<Candidate?> tried = [];
        foreach (int[] choice in choices)
        {
            tried.Add(Try(choice, priceMax));
            if (tried[^1] is { Reaches: true })
                break;
        }
        return tried;
    }

    private Candidate? Try(int[] choice, double priceMax)
    {
        string key = string.Join(',', choice);
        if (_tried.TryGetValue(key, out Candidate? known))
            return known;
        Candidate? judged = Judge(choice, priceMax);
        // What was too dear beside one design may not be beside another.
        return judged is null && double.IsFinite(priceMax) ? null : _tried[key] = judged;
    }

    private Candidate? Judge(int[] choice, double priceMax) =>
        Barred.Any(barred => DesignSpace.IsSameLayout(barred, choice)) ? null : _appraisal.Of(choice, priceMax);
}
