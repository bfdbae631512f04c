using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Starts searches for designs that reach a target, and answers questions about them, from formulas alone.</summary>
public sealed class Planner
{
    private readonly DesignSpace _space;
    private readonly Lazy<DesignLayout[]> _regular, _onGivenHardware;

    /// <summary>Creates a planner.</summary>
    /// <param name="experiment">The present experiment.</param>
    /// <param name="containerGroups">Number of containers that each entry of the scenario's <c>deployment.containers</c> creates, in their
    /// order.</param>
    /// <param name="target">The target.</param>
    /// <param name="rules">The rules; null for <see cref="PlanRules.Default"/>.</param>
    /// <exception cref="ArgumentException">The groups do not match the containers of the experiment.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The rate is not positive.</exception>
    public Planner(ExperimentDefinition experiment, IReadOnlyList<int> containerGroups, PlanTarget target, PlanRules? rules = null)
    {
        if (!(target.Tps > 0 && double.IsFinite(target.Tps)))
            throw new ArgumentOutOfRangeException(nameof(target), target.Tps, "The target rate must be positive.");
        int containers = experiment.Deployment.Containers.Count;
        if (containerGroups.Sum() != containers)
            throw new ArgumentException($"The groups contain {containerGroups.Sum()} containers, but the experiment has {containers}.",
                nameof(containerGroups));
        (Target, _space) = (target, new DesignSpace(new Design(experiment, containerGroups), target, rules ?? PlanRules.Default));
        _regular = new(() => [.. new RegularLayouts(_space).All(usesReleases: true)]);
        _onGivenHardware = new(() => [.. new SettingsSpace(_space).Layouts().Where(l => _space.Allows(_space.Held(l.From).Experiment))]);
    }

    /// <summary>The target.</summary>
    public PlanTarget Target { get; }

    /// <summary>The rules.</summary>
    public PlanRules Rules => _space.Rules;

    /// <summary>Whether the rules keep a design from buying cores or memory, so that the best settings must be searched for.</summary>
    private bool HasGivenHardware => Rules.Fixes("deployment.containers[0].cores") || Rules.Fixes("deployment.containers[0].memory")
        || _space.OwnsHost(0);

    /// <summary>Whether an experiment meets a target as it is.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="target">The target.</param>
    /// <param name="headroom">How far every ceiling must lie above the target rate, as a share of it; not negative.</param>
    public static bool IsMet(ExperimentDefinition experiment, PlanTarget target, double headroom) => MemoryFit.Check(experiment) is null
        && CeilingLadder.Overloads(experiment, target.Tps * (1 + headroom)).Count == 0 && Obstacles.TooSlow(experiment, target, 1) is null;

    /// <summary>Rounds a rate down to two significant digits.</summary>
    public static double Rounded(double tps)
    {
        double step = tps > 0 ? Math.Pow(10, Math.Floor(Math.Log10(tps)) - 1) : 1;
        return SteadyLoad.Rounded(Math.Floor((tps / step) + 1e-9) * step);
    }

    /// <summary>Starts a search. It lists the regular layouts, and the best settings too if it keeps the hardware.</summary>
    /// <param name="aim">What makes one design better than another. For a recommendation, the rules must be for an order.</param>
    /// <param name="headroom">How far every ceiling must lie above the target rate, as a share of it; not negative.</param>
    public DesignSearch Search(PlanAim aim, double headroom)
    {
        IEnumerable<DesignLayout> layouts = _regular.Value;
        if (aim == PlanAim.SmallestChange || _regular.Value.Length == 0)
            layouts = _onGivenHardware.Value.Concat(new RegularLayouts(_space).All(usesReleases: false));
        else if (HasGivenHardware)
            layouts = layouts.Concat(_onGivenHardware.Value.Where(layout => IsRegular(_space.Held(layout.From))));
        return new DesignSearch(_space, layouts, aim, headroom, _space.GrowthForBursts(headroom));
    }

    /// <summary>The best design for an aim, or the limit that is left when everything is bought. The parameters are those of
    /// <see cref="Search"/>.</summary>
    public Plan Find(PlanAim aim = PlanAim.SmallestChange, double headroom = 0)
    {
        if (aim == PlanAim.SmallestChange && AsItIs(headroom) is { } scenario)
            return scenario;
        DesignSearch search = Search(aim, headroom);
        return search.Next() ?? search.Refusal();
    }

    /// <summary>The scenario as the smallest change, if it meets the target without any headroom; else null. It gets its chance in a
    /// simulation before anything is bought.</summary>
    /// <param name="headroom">The headroom that the plan reports.</param>
    public Plan? AsItIs(double headroom) =>
        Meets(_space.Now.Experiment, Target, 0) ? new PlanSheets(_space, PlanAim.SmallestChange, headroom).Of(_space.Now) : null;

    /// <summary>Starts a search among the layouts with the settings of another design, and with its margin. That is much quicker than
    /// <see cref="Search"/>.</summary>
    /// <param name="plan">A design for a scenario with the same deployment.</param>
    /// <param name="aim">What makes one design better than another.</param>
    public DesignSearch Like(Plan plan, PlanAim aim)
    {
        // Accounts may cost nothing on disk at the target, and still be the first limit above it.
        bool IsAlike((int State, int Pace)? own, (int State, int Pace) other) =>
            own?.Pace == other.Pace && (own?.State == other.State || aim == PlanAim.MostHeadroom);
        IEnumerable<DesignLayout> alike = plan.Layouts is [{ Profile: { } profile }]
            ? _regular.Value.Where(layout => IsAlike(layout.Profile, profile)) : plan.Layouts;
        return new DesignSearch(_space, alike, aim, plan.Headroom, plan.Growth);
    }

    /// <summary>The lowest ceiling of a design under any loss that it must survive, in transactions per second.</summary>
    /// <param name="design">A design that tolerates enough, or a draw of it.</param>
    /// <param name="near">A rate to start from.</param>
    public double HighestOf(ExperimentDefinition design, double near) => Rules.Survive is not null && _space.Intolerance(design) is not null
        ? 0 : Conditions(design).Select(e => LowestCeiling.Near(e, near).Tps)
            .Concat(PlanSheets.Stream(design, _space).Select(c => c.Tps)).Min();

    /// <summary>Whether the layouts that came closest in a refusal reach the target of this planner, at any price.</summary>
    /// <param name="refusal">The refusal for a scenario with the same deployment.</param>
    public bool CanReach(Plan refusal)
    {
        var sizing = new Sizing(_space, refusal.Aims[0], refusal.Headroom);
        double growth = _space.GrowthForBursts(refusal.Headroom);
        return refusal.Layouts.AsParallel().Any(layout => sizing.Of(_space.Held(layout.From), Target.Tps, growth).Reaches);
    }

    /// <summary>Whether an experiment tolerates enough, and meets a target under all losses that it must survive.</summary>
    /// <param name="design">The scenario, a design, or a draw of either.</param>
    /// <param name="target">The target.</param>
    /// <param name="headroom">How far every ceiling must lie above the target rate, as a share of it; not negative.</param>
    public bool Meets(ExperimentDefinition design, PlanTarget target, double headroom) =>
        (Rules.Survive is null || _space.Intolerance(design) is null) && _space.Conditions(design).All(e => IsMet(e, target, headroom));

    /// <summary>The highest rate below the target that a design reaches with the headroom of a refusal, to about a tenth. Null if none
    /// reaches a thousandth of the target.</summary>
    /// <param name="refusal">What this planner said of the target.</param>
    public double? HighestRate(Plan refusal)
    {
        bool Reaches(double tps) => At(tps).CanReach(refusal);
        double guess = Rounded(Math.Min(refusal.Obstacle!.Limit / (1 + refusal.Headroom), Target.Tps));
        (double low, double high) = guess > 0 && Reaches(guess) ? (guess, Target.Tps)
            : (Rounded(Target.Tps / 1000), guess > 0 ? guess : Target.Tps);
        if (low != guess && (low >= high || !Reaches(low)))
            return null;
        while (high / low > SearchConstants.RateResolution && Rounded(Math.Sqrt(low * high)) is var middle && middle > low)
            (low, high) = Reaches(middle) ? (middle, high) : (low, middle);
        return low;
    }

    /// <summary>A planner for another rate, in transactions per second.</summary>
    public Planner At(double tps) => new(_space.Now.Experiment, _space.Now.Counts, Target with { Tps = tps }, Rules);

    /// <summary>Why no value of the other keys can reach the target, with the fixed key that is at fault; null if there is no such
    /// plain reason.</summary>
    public (string Key, string Cause)? Contradiction()
    {
        ExperimentDefinition now = _space.Now.Experiment;
        string? Fixing(string path) => Rules.Fixed.FirstOrDefault(key => PlanRules.Covers(key, path));
        foreach ((double share, double seconds, string expression) in Target.FinalityLimits)
        {
            double wait = share * LatencyFloor.Of(now, Target.Tps).Batching;
            if (Fixing("batching.maxDelay") is { } key && wait > seconds)
                return (key, $"transactions wait {Figures.Time(wait)} for their batch, which contradicts `{expression}`");
        }
        return Rules.Survive is { } unit && !Tolerates(Rules) && Tolerates(Rules with { Fixed = [] })
            ? (Rules.Fixed.FirstOrDefault(key => Tolerates(Rules with { Fixed = [.. Rules.Fixed.Except([key])] })) ?? Rules.Fixed[0],
                $"{new RegularLayouts(_space).Intolerance()}, which contradicts --survive {Tolerance.Word(unit)}")
            : null;
    }

    /// <summary>Why no design can survive the loss of a zone, a region or an organisation, with the remedy; null if one can, or need
    /// not.</summary>
    public string? Unsurvivable()
    {
        if (Rules.Survive is not (>= LossUnit.Region and LossUnit unit))
            return null;
        string word = Tolerance.Word(unit);
        if (Tolerance.Units(_space.Now.Experiment, unit).FirstOrDefault(named => named.Key.Length == 0) is { } unnamed)
        {
            int entry = _space.Now.EntryOf(_space.Now.Experiment.Deployment.ContainerOf(unnamed.First()).Id);
            return $"deployment.containers[{entry}] has no {word}; state `{word}` for every entry";
        }
        return Tolerates(Rules) ? null : $"{new RegularLayouts(_space).Intolerance()}; spread deployment.containers so that no {word} "
            + "holds half of the validators or all nodes that admit, which takes at least three";
    }

    internal IEnumerable<ExperimentDefinition> Conditions(ExperimentDefinition design) => _space.Conditions(design);

    /// <summary>Whether the lower bound of finality meets the target under every loss.</summary>
    internal bool IsTimely(ExperimentDefinition design) => Conditions(design).All(e => Obstacles.TooSlow(e, Target, 1) is null);

    /// <summary>Whether a regular layout has as many validators as a design.</summary>
    private bool IsRegular(Design design)
    {
        static int Validators(Design of) => of.Experiment.Deployment.Nodes(NodeRole.Validator).Count();
        return Validators(design) % 2 == 1 || Validators(design) == Validators(_space.Held(_regular.Value[0].From));
    }

    private bool Tolerates(PlanRules rules)
    {
        var space = new DesignSpace(_space.Now, Target, rules);
        return space.Allows(space.Held(design => design).Experiment) || new RegularLayouts(space).Placements().Any();
    }
}
