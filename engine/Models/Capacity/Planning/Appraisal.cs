using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>Buys the hardware for one choice of a search, and ranks the design. Thread-safe.</summary>
/// <param name="space">The designs.</param>
/// <param name="target">The target.</param>
/// <param name="aim">What makes one design better than another.</param>
/// <param name="margin">How far ceilings must lie above the target.</param>
internal sealed class Appraisal(DesignSpace space, PlanTarget target, PlanAim aim, Margin margin)
{
    /// <summary>A design that misses the target is better only if it misses it by about this share less.</summary>
    private const double MissStep = 0.02;

    /// <summary>The lower bound of finality has no queues. With headroom, it must leave that share of the limit for them.</summary>
    private readonly double _stretch = 1 + Math.Min(1, margin.Headroom);
    private readonly double _priceNow = space.Rules.Prices.Of(space.Now.Experiment);
    private readonly Repair _repair = new(space, target.Tps * margin.Multiple, margin,
        trustsMemory: aim == PlanAim.SmallestChange && margin.Headroom <= Margin.Usual.Headroom);

    private bool KeepsHardware => aim == PlanAim.SmallestChange;

    /// <summary>No design that costs more can be better than this one.</summary>
    public double PriceMax(Candidate? best) => best is not { Reaches: true } ? double.PositiveInfinity
        : 1e-6 + (KeepsHardware ? Math.Max(best.Price, _priceNow * (1 + (best.Rank.First / 10))) : best.Price);

    /// <summary>Null if the choice breaks a rule, or does not reach the target within a finite price.</summary>
    public Candidate? Of(int[] choice, double priceMax)
    {
        if (space.At(choice) is not { } chosen || !margin.Allows(chosen.Experiment))
            return null;
        if (KeepsHardware)
            return Ranked(choice, _repair.Of(chosen, priceMax));
        // No ceiling asks for shorter syncs, so a disk that has far shorter ones gets a try of its own.
        (Candidate? best, double sync) = (null, double.PositiveInfinity);
        foreach ((DiskSpeed disk, _) in space.Parts.Disks)
        {
            bool isOnlyLate = best is { Reaches: false, Lacks.Count: 0 };
            if (disk.SyncSeconds.Value >= (isOnlyLate ? sync : sync / 2) || disk.SyncSeconds.Value > margin.SyncSecondsMax)
                continue;
            Equipped? equipped = Equip(space.Hold(Sizing.Stripped(chosen, space, disk)), Math.Min(priceMax, PriceMax(best)));
            (best, sync) = (Candidate.Better(best, Ranked(choice, equipped)), disk.SyncSeconds.Value);
        }
        // The present disk may read faster than any class. It is not for sale, so an order cannot have it.
        return space.Rules.IsForOrder || best?.Lacks.ContainsKey(Resources.StoreReads) != true ? best
            : Candidate.Better(best, Ranked(choice, Equip(space.Hold(Sizing.Stripped(chosen, space, disk: null)), priceMax)));
    }

    private Equipped? Equip(Design stripped, double priceMax)
    {
        if (!space.Rules.IsForOrder)
            return _repair.Of(stripped, priceMax);
        // Storage and traffic hardly depend on what is bought.
        if (space.Rules.Machines is not { } list)
            return _repair.Of(stripped, (1.001 * priceMax) - PriceOf(stripped) + space.Parts.Of(stripped.Experiment));
        Equipped? settled = _repair.Of(stripped, double.IsFinite(priceMax) ? double.MaxValue : priceMax);
        double Latest(ExperimentDefinition design) => Lateness(design).DefaultIfEmpty().Max();
        Equipped? equipped = settled is { Lacks.Count: 0 } && Latest(settled.Design.Experiment) <= 1
            ? new MachineChoice(space, list, _repair, Latest).Of(settled.Design, priceMax) : settled;
        return double.IsFinite(priceMax) && equipped?.Lacks.Count > 0 ? null : equipped;
    }

    private double PriceOf(Design design) => space.Rules.IsForOrder ? Billing.Of(space.WithRoom(design), target.Tps, space.Rules).Total
        : Math.Round(space.Rules.Prices.Of(design.Experiment), 6);

    /// <summary>The share of each limit on finality that a design needs.</summary>
    private IEnumerable<double> Lateness(ExperimentDefinition design) => target.FinalityLimits.Select(limit => _stretch
        * (space.Rules.IsForOrder ? space.Conditions(design) : [design]).Max(e => LatencyFloor.Of(e, target.Tps).Finality(limit.Share))
        / Math.Max(1e-9, limit.Seconds));

    private Candidate? Ranked(int[] choice, Equipped? equipped)
    {
        if (equipped is not var (design, lacks))
            return null;
        // Only a fixed host can be too small.
        Deployment placed = design.Experiment.Deployment;
        if (placed.Containers.Any(c => placed.HostOf(c) is { } host && (c.Cores > host.Cores || c.Memory > host.Memory)))
            return null;
        double miss = lacks.Values.Concat(Lateness(design.Experiment)).Where(use => use > 1).Sum(Math.Log);
        double price = PriceOf(design);
        double keys = space.Changes(design).DistinctBy(c => PlanRules.WithoutIndexes(DesignKey.ItemOf(c.Path))).Count()
            + GivenUp.Between(space.Now.Experiment, design.Experiment).Sum(g => g.Weight);
        double dearer = _priceNow > 0 ? 10 * Math.Max(0, price - _priceNow) / _priceNow : 0;
        // A node that fits into a container anyway has no price, but it still fills a disk.
        double nodes = 1e-6 * placed.AllNodes.Count();
        return new Candidate(choice, equipped, price,
            (Math.Ceiling(miss / MissStep), KeepsHardware ? keys + dearer : price, (KeepsHardware ? price : keys) + nodes));
    }
}

/// <summary>A design of a search.</summary>
/// <param name="Choice">Its options.</param>
/// <param name="Equipped">The design, and what it lacks.</param>
/// <param name="Price">Per month.</param>
/// <param name="Rank">Lower is better: by how much it misses the target, then the aim, then what decides a tie.</param>
internal sealed record Candidate(int[] Choice, Equipped Equipped, double Price, (double Miss, double First, double Second) Rank)
{
    public Design Design => Equipped.Design;

    public IReadOnlyDictionary<string, double> Lacks => Equipped.Lacks;

    public bool Reaches => Rank.Miss == 0;

    /// <summary>The first wins a tie.</summary>
    public static Candidate? Better(Candidate? one, Candidate? other) =>
        one is null || (other is not null && other.Rank.CompareTo(one.Rank) < 0) ? other : one;
}
