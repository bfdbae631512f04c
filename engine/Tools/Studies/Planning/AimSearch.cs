using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;
using Aurigraph.Units;
using static Aurigraph.Capacity.Planning.SearchConstants;

namespace Aurigraph.Studies.Planning;

/// <summary>Finds the designs without a safety margin: the smallest change, the cheapest design and the one with most headroom. If there
/// is none, it finds the highest rate that a design reaches.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="target">The target.</param>
/// <param name="rules">The rules.</param>
/// <param name="runner">Runs the simulations; null for formulas alone.</param>
internal sealed class AimSearch(LoadedScenario scenario, PlanTarget target, PlanRules rules, IProbeRunner? runner)
{
    /// <summary>The multiples of the target for which the cheapest design is priced.</summary>
    private static readonly double[] Multiples = [0.25, 0.5, 1.25, 1.5, 2, 3, 5, 10, 20, 50, 100, 200, 500, 1_000];

    private readonly PlanStudy _study = new(scenario, target, rules);

    private Planner Planner => _study.Planner;

    private bool HasTime => !rules.Deadline.IsCancellationRequested;

    /// <summary>Runs the searches.</summary>
    public async Task<PlanAnswer> FindAsync()
    {
        var confirmation = new Confirmation(_study, runner);
        Plan[] found = await Task.WhenAll(new[] { PlanAim.SmallestChange, PlanAim.Cheapest }
            .Select(aim => Task.Run(() => BestAsync(aim, confirmation)))).ConfigureAwait(false);
        List<Plan> designs = [.. found.Where(Stands)];
        if (designs.Count == 0)
            return await WithoutDesignAsync(found.FirstOrDefault(p => p.Trial is not null) ?? found[0], confirmation).ConfigureAwait(false);
        Plan cheapest = designs.MinBy(d => d.PricePlanned)!;
        double budget = Math.Max(BudgetShare * cheapest.PricePlanned, designs.Max(d => Math.Max(d.PriceNow, d.PricePlanned)));
        List<Plan> frontier = Frontier(designs[^1], budget);
        double notable = SlowerCores * designs.Max(d => d.Highest);
        if (frontier.Where(p => p.PricePlanned <= budget && p.Highest >= notable).MaxBy(p => p.Highest) is { } roomy)
            designs.Add(await confirmation.TryAsync(roomy).ConfigureAwait(false));
        designs = [.. Winners([.. designs.Where(Stands)]).Select((d, i) => _study.Describe(d, withGuesses: i == 0))];
        return Answer(designs[0], confirmation) with { Designs = designs, Frontier = frontier, Hints = [.. LessTolerant(cheapest)] };
    }

    /// <summary>Finds the highest rate that the ceilings allow, and from there downwards one that a simulation confirms.</summary>
    /// <param name="last">The refusal of the target, or a design that a simulation refuted.</param>
    private async Task<PlanAnswer> BelowTargetAsync(Plan last)
    {
        double? calculated = last.Obstacle is null ? target.Tps : Planner.HighestRate(last);
        (Plan? nearest, Plan? refuted) = (null, last.Trial is null ? null : last);
        double? rate = last.Obstacle is null ? StepDown * calculated : calculated;
        for (int step = 0; nearest is null && rate >= 1 && step < StepsDownMax && HasTime; step++, rate *= StepDown)
        {
            var lower = new AimSearch(scenario, target with { Tps = Planner.Rounded(rate.Value) }, rules, runner);
            Plan plan = await lower.BestAsync(last.Aims[0], new Confirmation(lower._study, runner)).ConfigureAwait(false);
            if (Stands(plan))
                nearest = lower._study.Describe(plan);
            else if (plan.Trial is not null)
                refuted = plan;
        }
        return Answer(last, null) with { Nearest = nearest, CalculatedTps = calculated, Refuted = refuted };
    }

    private static bool Stands(Plan plan) => plan.Outcome != PlanOutcome.Forbidden && plan.Trial is not { IsConfirmed: false };

    /// <summary>Each aim goes to the design that is best at it, whichever search found that. A design without an aim is dropped.</summary>
    private static IEnumerable<Plan> Winners(List<Plan> designs)
    {
        (PlanAim Aim, Plan Best)[] winners =
        [
            .. designs.Where(d => d.Aims.Contains(PlanAim.SmallestChange)).Select(d => (PlanAim.SmallestChange, d)),
            (PlanAim.Cheapest, designs.MinBy(d => (Math.Round(d.PricePlanned, 2), -d.Highest))!),
            (PlanAim.MostHeadroom, designs.MaxBy(d => (d.Highest, -d.PricePlanned))!),
        ];
        return winners.GroupBy(w => string.Join(' ', w.Best.Changes)).Select(g => g.First().Best with { Aims = [.. g.Select(w => w.Aim)] });
    }

    private async Task<Plan> BestAsync(PlanAim aim, Confirmation confirmation)
    {
        Plan? asItIs = aim == PlanAim.SmallestChange && Planner.AsItIs(Headroom) is { } unchanged
            ? await confirmation.TryAsync(unchanged).ConfigureAwait(false) : null;
        if (asItIs is not null && Stands(asItIs))
            return asItIs;
        DesignSearch search = Planner.Search(aim, Headroom);
        return await confirmation.RunAsync(search, from => from.Next()).ConfigureAwait(false) ?? asItIs ?? search.Refusal();
    }

    private PlanAnswer Answer(Plan first, Confirmation? confirmation) => new()
    {
        Scenario = scenario.Experiment,
        Rules = rules,
        First = first,
        Failed = [.. (confirmation?.Failed ?? []).OrderBy(p => p.Aims[0])],
        IsSimulated = runner is not null,
        IsOutOfTime = !HasTime,
    };

    /// <summary>The cheapest designs for multiples of the target, with the settings of one design. The first that cannot be reached, or
    /// costs more than the budget, ends the list.</summary>
    private List<Plan> Frontier(Plan like, double budget)
    {
        List<Plan> frontier = [];
        foreach (double multiple in Multiples.TakeWhile(_ => HasTime))
        {
            if (multiple > 1 && frontier.Count > 0 && frontier[^1].Highest > RateResolution * multiple * target.Tps)
                continue;
            if (Planner.At(multiple * target.Tps).Like(like, PlanAim.MostHeadroom).Next() is not { } plan)
                break;
            frontier.Add(plan with { Target = target });
            if (plan.PricePlanned > budget && multiple >= 2)
                break;
        }
        return frontier;
    }

    private async Task<PlanAnswer> WithoutDesignAsync(Plan last, Confirmation confirmation)
    {
        PlanAnswer answer = await BelowTargetAsync(last).ConfigureAwait(false) with { Failed = Answer(last, confirmation).Failed };
        if (last.Outcome != PlanOutcome.Forbidden)
            return answer;
        answer = answer with { First = _study.Describe(answer.First), Hints = [.. Unfixed().Concat(LessTolerant(null))] };
        return answer with { IsOutOfTime = !HasTime };
    }

    private IEnumerable<string> Unfixed() =>
        from key in rules.Fixed
        let free = Cheapest(rules with { Fixed = [.. rules.Fixed.Except([key])] })
        where free is not null
        select $"without --fix {key}, a design reaches the target for {DesignWords.Price(free.PricePlanned)} (calculated)";

    /// <summary>A scenario with many validators makes every design as tolerant, which the user may not need.</summary>
    private IEnumerable<string> LessTolerant(Plan? cheapest)
    {
        int losses = Tolerance.OfQuorum(scenario.Experiment, LossUnit.Node);
        if (rules.Survive is null && losses > 1 && Cheapest(rules with { Survive = LossUnit.Container }) is { } free
            && free.PricePlanned < 0.9 * (cheapest?.PricePlanned ?? double.PositiveInfinity))
        {
            yield return $"designs tolerate the loss of {Counted.Of(losses, "validator")}, as the scenario does; with --survive container, "
                + $"one reaches the target for {DesignWords.Price(free.PricePlanned)} (calculated)";
        }
    }

    private Plan? Cheapest(PlanRules other) => !HasTime ? null
        : new Planner(scenario.Experiment, scenario.Reading.ContainerGroups, target, other).Search(PlanAim.Cheapest, Headroom).Next();
}
