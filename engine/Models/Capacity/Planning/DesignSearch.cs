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
    /// <summary>A design that misses the target is better only if it misses it by about this share less.</summary>
    private const double MissStep = 0.02;

    /// <summary>A search for any design gives up after so many. It answers for each draw of the inputs, so it must be quick.</summary>
    private const int QuickTries = 60;

    /// <summary>Limits of a single validator, which business and slim nodes do not affect.</summary>
    private static readonly string[] OfValidator =
        [Resources.LogWriter, Resources.Apply, Resources.StoreReads, Resources.StoreMerging, Resources.Checkpoints];

    /// <summary>The lower bound of finality has no queues. With headroom, it must leave that share of the limit for them.</summary>
    private readonly double _stretch = 1 + Math.Min(1, margin.Headroom);

    private readonly double _priceNow = space.Rules.Prices.Of(space.Now.Experiment);
    private readonly ConcurrentDictionary<string, Candidate?> _tried = new(StringComparer.Ordinal);

    /// <summary>Whether the search ends at the first design that reaches the target.</summary>
    public bool AnyWillDo { get; init; }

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
            best = Better(best, Descend(start));
            if (IsOver(best))
                break;
        }
        return best;
    }

    private static Candidate? Better(Candidate? one, Candidate? other) =>
        one is null || (other is not null && other.Rank.CompareTo(one.Rank) < 0) ? other : one;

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
            (int[] from, int along, double priceMax) = (best?.Choice ?? start, axis, PriceMax(best));
            IEnumerable<int[]> choices = Options(best, from, axis)
                .Select(option => (int[])[.. from[..along], option, .. from[(along + 1)..]])
                .Where(choice => best is null || space.IsNear(choice, best.Design));
            Candidate? next = TryAll(choices, priceMax).Aggregate(best, Better);
            (unchanged, best) = (ReferenceEquals(next, best) ? unchanged + 1 : 1, next);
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

    /// <summary>No design that costs more can be better.</summary>
    private double PriceMax(Candidate? best) => best is not { Reaches: true } ? double.PositiveInfinity
        : 1e-6 + (aim == PlanAim.SmallestChange ? Math.Max(best.Price, _priceNow * (1 + (best.Rank.First / 10))) : best.Price);

    private Candidate? Try(int[] choice, double priceMax)
    {
        string key = string.Join(',', choice);
        if (_tried.TryGetValue(key, out Candidate? known))
            return known;
        Candidate? judged = Judge(choice, priceMax);
        // What was too dear beside one design may not be beside another.
        return judged is null && double.IsFinite(priceMax) ? null : _tried[key] = judged;
    }

    private Candidate? Judge(int[] choice, double priceMax)
    {
        if (Barred.Any(barred => DesignSpace.IsSameLayout(barred, choice)))
            return null;
        bool keepsHardware = aim == PlanAim.SmallestChange;
        var repair = new Repair(space, target.Tps * (1 + margin.Headroom), margin.Tight,
            trustsMemory: keepsHardware && margin.Headroom <= Margin.Usual.Headroom);
        if (space.At(choice) is not { } chosen
            || repair.Of(keepsHardware ? chosen : Sizing.Stripped(chosen, space.Rules.Prices), priceMax) is not var (design, lacks))
            return null;
        ExperimentDefinition experiment = design.Experiment;
        // Only a fixed host can be too small.
        Deployment placed = experiment.Deployment;
        if (placed.Containers.Any(c => placed.HostOf(c) is { } host && (c.Cores > host.Cores || c.Memory > host.Memory)))
            return null;
        var floor = LatencyFloor.Of(experiment, target.Tps);
        double miss = lacks.Values.Concat(target.FinalityLimits.Select(l => _stretch * floor.Finality(l.Share) / Math.Max(1e-9, l.Seconds)))
            .Where(use => use > 1).Sum(Math.Log);
        double price = Math.Round(space.Rules.Prices.Of(experiment), 6);
        double keys = space.Changes(design).DistinctBy(c => PlanRules.WithoutIndexes(c.Path)).Count()
            + GivenUp.Between(space.Now.Experiment, experiment).Sum(g => g.Weight);
        double dearer = _priceNow > 0 ? 10 * Math.Max(0, price - _priceNow) / _priceNow : 0;
        // A node that fits into a container anyway has no price, but it still fills a disk.
        double nodes = 1e-6 * placed.AllNodes.Count();
        return new Candidate(choice, design, price, lacks, (Math.Ceiling(miss / MissStep),
            keepsHardware ? keys + dearer : price, (keepsHardware ? price : keys) + nodes));
    }
}

/// <summary>A design with all that could be bought for the target.</summary>
/// <param name="Choice">Its options.</param>
/// <param name="Design">The design.</param>
/// <param name="Price">Euros per month.</param>
/// <param name="Lacks">The resources that are still overloaded, with the share of each that the target needs.</param>
/// <param name="Rank">Lower is better: by how much it misses the target, then the aim, then what decides a tie.</param>
internal sealed record Candidate(
    int[] Choice, Design Design, double Price, IReadOnlyDictionary<string, double> Lacks, (double Miss, double First, double Second) Rank)
{
    public bool Reaches => Rank.Miss == 0;
}
