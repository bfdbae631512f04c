using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>Finds designs that reach a target, from closed forms alone: <see cref="DesignSearch"/> chooses placement and settings, and
/// <see cref="Repair"/> buys the hardware for each choice.</summary>
public sealed class Planner
{
    /// <summary>The usual margin and rounding to two digits put a limit up to this factor above the highest rate.</summary>
    private const double Agreement = 1.2;

    /// <summary>A little more than the precision of <see cref="HighestRate"/>.</summary>
    private const double StepAbove = 1.15;

    /// <summary>If a little more margin costs this many times as much, another layout may be better.</summary>
    private const double JumpMin = 1.15;

    private static readonly string[] Hardware =
        ["costs", "network.nic", "deployment.hosts", "deployment.containers[].cores", "deployment.containers[].memory"];

    private readonly DesignSpace _space;
    private IReadOnlyList<Ceiling>? _ceilingsNow;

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
    }

    /// <summary>The target.</summary>
    public PlanTarget Target { get; }

    /// <summary>The rules.</summary>
    public PlanRules Rules => _space.Rules;

    /// <summary>Whether an experiment meets a target as it is.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="target">The target.</param>
    /// <param name="headroom">How far every ceiling must lie above the target rate, as a share of it; not negative.</param>
    public static bool IsMet(ExperimentDefinition experiment, PlanTarget target, double headroom) => MemoryFit.Check(experiment) is null
        && CeilingLadder.Overloads(experiment, target.Tps * (1 + headroom)).Count == 0 && TooSlow(experiment, target, 0) is null;

    /// <summary>Rounds a rate down to two significant digits.</summary>
    public static double Rounded(double tps)
    {
        double step = tps > 0 ? Math.Pow(10, Math.Floor(Math.Log10(tps)) - 1) : 1;
        return SteadyLoad.Rounded(Math.Floor((tps / step) + 1e-9) * step);
    }

    /// <summary>Finds the best design for an aim, or the limit that is left when everything is bought.</summary>
    /// <param name="aim">The smallest change or the cheapest design.</param>
    /// <param name="margin">How far ceilings must lie above the target; null for not at all.</param>
    public Plan Find(PlanAim aim = PlanAim.SmallestChange, Margin? margin = null)
    {
        margin ??= new Margin(0);
        double headroom = margin.Headroom;
        // The scenario gets its chance in a simulation before anything is bought for headroom.
        if (aim == PlanAim.SmallestChange && headroom <= Margin.Usual.Headroom && margin.Tight.Count == 0
            && Meets(_space.Now.Experiment, Target, 0))
            return Make(_space.Now, aim, margin);
        return Outcome(new DesignSearch(_space, Target, aim, margin).Run(), aim, margin);
    }

    /// <summary>Finds the design with the lowest bill, or the limit that is left. The rules must be for an order.</summary>
    /// <param name="margin">How far ceilings must lie above the target.</param>
    /// <param name="near">A design of this planner to start from; null for none.</param>
    public Plan Recommend(Margin margin, Plan? near)
    {
        var search = new DesignSearch(_space, Target, PlanAim.Recommended, margin);
        Candidate? best = search.Run(near is null ? [] : Choices([near]));
        if (near is not null && (best is not { Reaches: true } || best.Price > JumpMin * near.Bill.Total))
            best = Candidate.Better(best, search.Run());
        return Outcome(best, PlanAim.Recommended, margin);
    }

    /// <summary>Quickly finds a design with the margin of another planner's recommendation, and like it. Null if it finds none.</summary>
    /// <param name="plan">The recommendation.</param>
    /// <param name="planner">Its planner, whose scenario has the same deployment.</param>
    public Plan? Like(Plan plan, Planner planner) => new DesignSearch(_space, Target, PlanAim.Recommended, plan.Margin) { IsRough = true }
        .Run(_space.Translated(plan.Choice!, planner._space)) is { Reaches: true } best
        ? Outcome(best, PlanAim.Recommended, plan.Margin) : null;

    /// <summary>The lowest ceiling of a design under any loss that it must survive, in transactions per second.</summary>
    /// <param name="design">A design that tolerates enough, or a draw of it.</param>
    /// <param name="near">A rate to start from.</param>
    public double HighestOf(ExperimentDefinition design, double near) => Rules.Survive is not null && _space.Intolerance(design) is not null
        ? 0 : Conditions(design).Select(e => LowestCeiling.Near(e, near).Tps).Concat(Stream(design).Select(c => c.Tps)).Min();

    /// <summary>Finds the cheapest design for another rate that is like a known one. Null if none reaches the rate.</summary>
    /// <param name="plan">A design of this planner.</param>
    /// <param name="tps">The rate that all ceilings must exceed by the margin of that design; positive.</param>
    public Plan? Near(Plan plan, double tps) =>
        new DesignSearch(_space, Target with { Tps = tps }, PlanAim.Cheapest, plan.Margin).Run(Choices([plan])) is { Reaches: true } best
            ? Make(best.Design, PlanAim.MostHeadroom, plan.Margin) with { Choice = best.Choice } : null;

    /// <summary>Finds the cheapest design with the margin of some that failed, but with another layout. Null if there is none.</summary>
    /// <param name="failed">Designs of this planner with the same margin; at least one.</param>
    /// <param name="confirmed">A design of this planner. The search starts from it and from the first that failed.</param>
    public Plan? Unlike(IReadOnlyList<Plan> failed, Plan confirmed) =>
        new DesignSearch(_space, Target, PlanAim.Cheapest, failed[0].Margin) { Barred = Choices(failed) }
            .Run(Choices([confirmed, failed[0]])) is { Reaches: true } best
            ? Make(best.Design, PlanAim.Cheapest, failed[0].Margin) with { Choice = best.Choice } : null;

    /// <summary>Whether any design reaches the target, at any price. Faster than <see cref="Find"/>.</summary>
    /// <param name="headroom">How far every ceiling must lie above the target rate, as a share of it; not negative.</param>
    public bool CanReach(double headroom = 0) => Meets(_space.Now.Experiment, Target, headroom)
        || new DesignSearch(_space, Target, PlanAim.SmallestChange, new Margin(headroom)) { AnyWillDo = true }.Run() is { Reaches: true };

    /// <summary>Whether an experiment tolerates enough, and meets a target under all losses that it must survive.</summary>
    /// <param name="design">The scenario, a design, or a draw of either.</param>
    /// <param name="target">The target.</param>
    /// <param name="headroom">How far every ceiling must lie above the target rate, as a share of it; not negative.</param>
    public bool Meets(ExperimentDefinition design, PlanTarget target, double headroom) =>
        (Rules.Survive is null || _space.Intolerance(design) is null) && _space.Conditions(design).All(e => IsMet(e, target, headroom));

    /// <summary>The highest rate below the target that a design reaches, to about a tenth; null if none reaches a thousandth of the
    /// target.</summary>
    /// <param name="obstacle">What rules the target out.</param>
    public double? HighestRate(PlanObstacle obstacle)
    {
        bool Reaches(double tps) =>
            new DesignSearch(_space, Target with { Tps = tps }, PlanAim.SmallestChange, Margin.Usual) { AnyWillDo = true }.Run()
                is { Reaches: true };
        double guess = Rounded(Math.Min(obstacle.Limit, Target.Tps) / (1 + Margin.Usual.Headroom));
        (double low, double high) = guess > 0 && Reaches(guess) ? (guess, Math.Min(Target.Tps, 1.5 * guess))
            : (Rounded(Target.Tps / 1000), guess > 0 ? guess : Target.Tps);
        if (low != guess && (low >= high || !Reaches(low)))
            return null;
        while (high / low > 1.12 && Rounded(Math.Sqrt(low * high)) is var middle && middle > low)
            (low, high) = Reaches(middle) ? (middle, high) : (low, middle);
        return low;
    }

    /// <summary>The highest rate below the target that a design reaches, with the limit that stops designs just above it. Null as for
    /// <see cref="HighestRate"/>.</summary>
    /// <param name="obstacle">What rules the target out.</param>
    public (double Tps, PlanObstacle Obstacle)? Reach(PlanObstacle obstacle)
    {
        if (HighestRate(obstacle) is not { } highest)
            return null;
        // What a search buys depends on the rate, so a ceiling of the design that came closest to the target may hold for no other.
        while (obstacle.Limit > 0 && (obstacle.Limit < highest || obstacle.Limit > Agreement * highest)
            && Rounded(StepAbove * highest) is var above && above < Target.Tps && !Rules.Deadline.IsCancellationRequested)
        {
            Plan next = new Planner(_space.Now.Experiment, _space.Now.Counts, Target with { Tps = above }, Rules)
                .Find(PlanAim.Cheapest, Margin.Usual);
            if (next.Obstacle is { } nearer)
                return (highest, nearer with { Condition = obstacle.Condition });
            highest = above;
        }
        return (highest, obstacle);
    }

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
        bool Tolerates(PlanRules rules) => new DesignSpace(_space.Now, Target, rules).HasTolerantDesign();
        return Rules.Survive is { } unit && !Tolerates(Rules) && Tolerates(Rules with { Fixed = [] })
            ? (Rules.Fixed.FirstOrDefault(key => Tolerates(Rules with { Fixed = [.. Rules.Fixed.Except([key])] })) ?? Rules.Fixed[0],
                $"{_space.LeanIntolerance()}, which contradicts --survive {Tolerance.Word(unit)}")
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
        return _space.HasTolerantDesign() ? null : $"{_space.LeanIntolerance()}; spread deployment.containers so that no {word} holds "
            + "half of the validators or all nodes that admit, which takes at least three";
    }

    internal IEnumerable<ExperimentDefinition> Conditions(ExperimentDefinition design) => _space.Conditions(design);

    /// <summary>Whether the lower bound of finality meets the target under every loss.</summary>
    internal bool IsTimely(ExperimentDefinition design) => Conditions(design).All(e => TooSlow(e, Target, 0) is null);

    private static int[][] Choices(IEnumerable<Plan> plans) => [.. plans.Select(p => p.Choice).OfType<int[]>()];

    /// <summary>The finality limit that is below the lower bound of finality; null when there is none.</summary>
    private static PlanObstacle? TooSlow(ExperimentDefinition experiment, PlanTarget target, double headroom)
    {
        var floor = LatencyFloor.Of(experiment, target.Tps);
        foreach ((double share, double seconds, string expression) in target.FinalityLimits)
        {
            if (floor.Finality(share) * (1 + headroom) > seconds)
                return new PlanObstacle("finality", "finality", 0,
                    $"{expression}: {Explain(floor, share)} = {Figures.Time(floor.Finality(share))} without queueing");
        }
        return null;
    }

    private static string Explain(LatencyFloor floor, double share)
    {
        double services = floor.WithoutBatching - (4 * floor.OneWay);
        return $"{Figures.Number(share)} x {Figures.Time(floor.Batching)} batching delay + 4 x {Figures.Time(floor.OneWay)} one-way "
            + $"latency + {Figures.Time(Math.Max(0, services))} of service time";
    }

    private Plan Outcome(Candidate? best, PlanAim aim, Margin margin) =>
        best is { Reaches: true } ? Make(best.Design, aim, margin) with { Choice = best.Choice }
        : Make(_space.Now, aim, margin) with
        {
            Outcome = PlanOutcome.Forbidden,
            Changes = [],
            Obstacle = Obstacle(best, margin),
            Choice = Rules.IsForOrder ? best?.Choice : null,
        };

    /// <summary>The lowest ceiling of the design that came closest.</summary>
    private PlanObstacle Obstacle(Candidate? closest, Margin margin)
    {
        (double headroom, double wanted) = (margin.Headroom, Target.Tps * margin.Multiple);
        if (closest is null)
        {
            return new PlanObstacle("tolerance", "tolerance", 0, _space.LeanIntolerance() is { } cause
                ? $"{cause}; a search moves no container to another host or region, so add an entry of `deployment.containers` there"
                : "a fixed host is too small for its containers; fix fewer keys");
        }
        ExperimentDefinition design = closest.Design.Experiment;
        if (closest.Equipped.Misfit is { } misfit)
            return new PlanObstacle(PlanObstacle.Machines, PlanObstacle.Machines, wanted / closest.Lacks[PlanObstacle.Machines], misfit);
        Ceiling? lowest = Lowest(design);
        if ((lowest is null || lowest.Tps >= wanted)
            && Conditions(design).Select(e => TooSlow(e, Target, headroom)).FirstOrDefault(o => o is not null) is { } slow)
            return slow;
        if (Rules.IsForOrder && (lowest is null || lowest.Tps >= wanted) && closest.Lacks.ContainsKey(Resources.DiskBandwidth))
        {
            return new PlanObstacle("disk with group commit", Resources.DiskBandwidth, 0,
                "syncs keep a disk too busy; state a limit on finality, so that batches may wait longer, or offer a faster disk");
        }
        var obstacle = new PlanObstacle(lowest!.Law, lowest.Resource, lowest.Tps, $"{lowest.Formula} = {Figures.Rate(lowest.Tps)}");
        return obstacle.Resource switch
        {
            Resources.Apply when !Rules.IsForOrder => obstacle with { Condition = Lanes(obstacle.Limit, headroom) },
            Resources.TcpLoss => obstacle with { Condition = "links that lose fewer packets, such as private lines; state their `loss`" },
            _ => obstacle,
        };
    }

    /// <summary>Lanes for applying transactions are software, so they are never bought but reported as a condition.</summary>
    private string? Lanes(double limit, double headroom)
    {
        ExperimentDefinition now = _space.Now.Experiment;
        int lanes = (int)Math.Min(1e6, Math.Ceiling((Target.Tps * (1 + headroom) / Math.Max(1, limit) * now.ApplyParallelism) - 1e-5));
        if (lanes <= now.ApplyParallelism || lanes > Rules.Prices.CoresMax || now.ApplyParallelism > 1)
            return null;
        Plan rest = new Planner(now with { ApplyParallelism = lanes }, _space.Now.Counts, Target, Rules).Find(margin: new(headroom));
        string lane = $"node.applyParallelism: {now.ApplyParallelism} -> {lanes}, which is a change of the software and cannot be bought";
        return rest.Outcome switch
        {
            PlanOutcome.AlreadyMet => $"{lane}; nothing else",
            PlanOutcome.Reached => $"{lane}; and {string.Join(", ", rest.Changes)}, {Figures.Number(rest.PricePlanned)} EUR per month",
            _ => $"{lane}; even then ruled out by {rest.Obstacle!.Law}: {rest.Obstacle.Formula}",
        };
    }

    /// <summary>The smallest change keeps the machines, whatever they turn out to be.</summary>
    private static bool IsHardware(string path) => Hardware.Any(key => PlanRules.Covers(key, path));

    private Ceiling? Lowest(ExperimentDefinition design) =>
        Conditions(design).SelectMany(CeilingLadder.Of).Concat(Stream(design)).MinBy(c => c.Tps);

    private Ceiling[] Stream(ExperimentDefinition design) =>
        Rules.IsForOrder && Strain.OfStream(design, Target.Tps, Rules) is { } one ? [one] : [];

    private Plan Make(Design design, PlanAim aim, Margin margin)
    {
        design = _space.WithRoom(design);
        (ExperimentDefinition now, ExperimentDefinition planned) = (_space.Now.Experiment, design.Experiment);
        IReadOnlyList<PlanChange> changes = _space.Changes(design);
        return new Plan
        {
            Outcome = changes.Count == 0 ? PlanOutcome.AlreadyMet : PlanOutcome.Reached,
            Aims = [aim],
            Target = Target,
            Margin = margin,
            Now = _ceilingsNow ??= CeilingLadder.Of(now),
            Planned = [.. CeilingLadder.Of(planned).Concat(Stream(planned)).OrderBy(c => c.Tps).DistinctBy(c => c.Resource)],
            AfterLoss = Rules.Survive is not null && _space.Intolerance(planned) is null ? Lowest(planned) : null,
            Experiment = planned,
            Changes = changes,
            Decided = [.. _space.FreeKeys
                .Where(path => changes.Count > 0 && (aim != PlanAim.SmallestChange || !IsHardware(path)))],
            GivesUp = [.. GivenUp.Between(now, planned).OrderByDescending(g => g.Weight).Select(g => g.Text)],
            PriceNow = Rules.Prices.Of(now),
            PricePlanned = Rules.Prices.Of(planned),
            Bill = Billing.Of(design, Target.Tps, Rules),
            Ranges = [.. UncertainFigures.Of(design, _space)],
            Floor = LatencyFloor.Of(planned, Target.Tps),
        };
    }
}
