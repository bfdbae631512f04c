using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Studies.Capacity;
using Aurigraph.Units;

namespace Aurigraph.Studies.Planning;

/// <summary>Searches designs for a target: closed forms propose, and simulations confirm.</summary>
public sealed class PlanRun
{
    /// <summary>The design with most headroom may cost this much of the cheapest, or as much as the scenario or the smallest
    /// change.</summary>
    private const double BudgetShare = 1.25;

    /// <summary>How many other layouts are simulated after a design failed.</summary>
    private const int LayoutsMax = 2;

    /// <summary>Another layout is worth a simulation if it costs at most this share of the cheapest confirmed design.</summary>
    private const double WorthShare = 0.92;

    private static readonly double[] Multiples = [0.25, 0.5, 1.25, 1.5, 2, 3, 5, 10, 20, 50, 100, 200, 500, 1_000];

    private readonly LoadedScenario _scenario;
    private readonly PlanStudy _study;
    private readonly IProbeRunner? _runner;
    private readonly Confirmation _confirmation;
    private readonly PlanRules _rulesOfOrder;

    /// <summary>Prepares a search.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="target">The target.</param>
    /// <param name="rules">The rules.</param>
    /// <param name="jobs">Runs the simulations; null for closed forms alone.</param>
    public PlanRun(LoadedScenario scenario, PlanTarget target, PlanRules rules, IJobRunner? jobs)
        : this(scenario, target, rules, jobs is null ? null : new SimulatedProbes(jobs, null))
    {
    }

    internal PlanRun(LoadedScenario scenario, PlanTarget target, PlanRules rules, IProbeRunner? runner)
    {
        // The three aims may drop the archives, and say so.
        _study = new PlanStudy(scenario, target, rules with { Kept = [.. rules.Kept.Except([Safeguard.Archives])] });
        (_scenario, _runner, _rulesOfOrder, _confirmation) = (scenario, runner, rules, new Confirmation(_study, runner));
    }

    private Planner Planner => _study.Planner;

    private PlanRules Rules => Planner.Rules;

    /// <summary>Finds the recommendation and, without a list of machines, up to three designs for the aims. When the deadline of the rules
    /// passes, returns what it has.</summary>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <exception cref="UnsafeProbeException">A simulation violated a safety property.</exception>
    /// <exception cref="CapacityException">No machine of the list is large enough, or a design is no valid scenario.</exception>
    public async Task<PlanAnswer> FindAsync(IProgressDisplay? display)
    {
        using IProgressTask? progress = display?.Begin("plan");
        progress?.Show(0, "the recommendation");
        var search = new OrderSearch(_scenario, Planner.Target, _rulesOfOrder, _runner)
        {
            OnCalculated = order => progress?.Show(0.2, $"confirming {OrderWords.Purchase(order.Design.Bill)}"),
        };
        Task<PlanAnswer> ordering = WithAlternativesAsync(search);
        if (Rules.Machines is not null)
            return await ordering.ConfigureAwait(false);
        PlanAnswer[] answers = await Task.WhenAll(ordering, ForAimsAsync(progress)).ConfigureAwait(false);
        (Order? order, PlanAnswer aims) = (answers[0].Order, answers[1]);
        if (aims.Designs.MinBy(design => design.Bill.Total) is { } nearest)
        {
            aims = order is { Qualifies: true } ? Unbeaten(aims, order.Design) : aims;
            order ??= search.Instead(nearest, answers[0].First.Obstacle);
        }
        return aims with
        {
            Order = order,
            Failed = [.. aims.Failed, .. answers[0].Failed],
            IsOutOfTime = Rules.Deadline.IsCancellationRequested,
        };
    }

    /// <summary>The search for the recommendation has more options, so it can find a design that is both cheaper and faster than that of
    /// an aim.</summary>
    private PlanAnswer Unbeaten(PlanAnswer aims, Plan recommended)
    {
        bool IsBeaten(Plan design) => recommended.PricePlanned <= design.PricePlanned && recommended.Highest > design.Highest;
        if (!aims.Designs.Any(design => design.Aims is not [PlanAim.SmallestChange] && IsBeaten(design)))
            return aims;
        List<Plan> designs = [.. Distinct([.. aims.Designs, _study.Describe(recommended with { Aims = [PlanAim.Cheapest] })])];
        return aims with { Designs = designs, First = designs[0] };
    }

    private async Task<PlanAnswer> WithAlternativesAsync(OrderSearch search)
    {
        PlanAnswer answer = await search.FindAsync().ConfigureAwait(false);
        return answer.Order is { } order ? answer with { Order = new Alternatives(_scenario, search.Planner, order).Add() } : answer;
    }

    private async Task<PlanAnswer> ForAimsAsync(IProgressTask? progress)
    {
        Plan[] found = await Task.WhenAll(new[] { PlanAim.SmallestChange, PlanAim.Cheapest }
            .Select(aim => Task.Run(() => ConfirmAsync(margin => Planner.Find(aim, margin))))).ConfigureAwait(false);
        List<Plan> designs = [.. found.Where(Stands)];
        if (designs.Count == 0)
        {
            progress?.Show(0.4, "the highest rate that a design reaches");
            return await WithoutDesignAsync(found.FirstOrDefault(p => p.Trial is not null) ?? found[0]).ConfigureAwait(false);
        }
        if (await OtherLayoutAsync(designs.MinBy(d => d.PricePlanned)!).ConfigureAwait(false) is { } cheaper)
            designs.Add(cheaper);
        progress?.Show(0.6, "the design with most headroom");
        Plan cheapest = designs.MinBy(d => d.PricePlanned)!;
        double budget = Math.Max(BudgetShare * cheapest.PricePlanned, designs.Max(d => Math.Max(d.PriceNow, d.PricePlanned)));
        List<Plan> frontier = Frontier(cheapest, budget);
        if (frontier.Where(p => p.PricePlanned <= budget && Highest(p) >= 1.15 * designs.Max(Highest)).MaxBy(Highest) is { } roomy)
            designs.Add(await ConfirmAsync(_ => roomy).ConfigureAwait(false));
        progress?.Show(0.9, "uncertain inputs");
        designs = [.. Distinct(designs.Where(Stands).ToList()).Select((d, i) => _study.Describe(d, withGuesses: i == 0))];
        return Answer(designs[0]) with { Designs = designs, Frontier = frontier, Hints = [.. LessTolerant(cheapest)] };
    }

    /// <summary>Finds only the recommendation, or else the cheapest design for the highest rate that can be reached.</summary>
    /// <exception cref="UnsafeProbeException">A simulation violated a safety property.</exception>
    internal async Task<PlanAnswer> FindOrderAsync()
    {
        PlanAnswer answer = await new OrderSearch(_scenario, Planner.Target, _rulesOfOrder, _runner).FindAsync().ConfigureAwait(false);
        return Stands(answer.First) ? answer : await BelowTargetAsync(answer.First).ConfigureAwait(false);
    }

    private static bool Stands(Plan plan) => plan.Outcome != PlanOutcome.Forbidden && plan.Trial is not { IsConfirmed: false };

    private static double Highest(Plan plan) => plan.Highest;

    /// <summary>Each aim goes to the design that is best at it, whichever search found that. A design without an aim is dropped.</summary>
    private static IEnumerable<Plan> Distinct(List<Plan> designs)
    {
        (PlanAim Aim, Plan Best)[] winners =
        [
            .. designs.Where(d => d.Aims.Contains(PlanAim.SmallestChange)).Select(d => (PlanAim.SmallestChange, d)),
            (PlanAim.Cheapest, designs.MinBy(d => (Math.Round(d.PricePlanned, 2), -d.Highest))!),
            (PlanAim.MostHeadroom, designs.MaxBy(d => (d.Highest, -d.PricePlanned))!),
        ];
        return winners.GroupBy(w => string.Join(' ', w.Best.Changes)).Select(g => g.First().Best with { Aims = [.. g.Select(w => w.Aim)] });
    }

    private PlanAnswer Answer(Plan first) => new()
    {
        Scenario = _scenario.Experiment,
        Rules = Rules,
        First = first,
        Failed = [.. _confirmation.Failed.OrderBy(p => p.Aims[0])],
        IsSimulated = _runner is not null,
        IsOutOfTime = Rules.Deadline.IsCancellationRequested,
    };

    private Task<Plan> ConfirmAsync(Func<Margin, Plan> find) => _confirmation.RunAsync(find);

    /// <summary>A larger margin can cost far more than a design that failed, although another layout would pass with the same margin.
    /// Returns such a design if a simulation confirms it.</summary>
    private async Task<Plan?> OtherLayoutAsync(Plan confirmed)
    {
        double priceMax = WorthShare * confirmed.PricePlanned;
        List<Plan> failed =
            [.. _confirmation.Failed.Where(p => p.Aims[0] == PlanAim.Cheapest && p.PricePlanned < confirmed.PricePlanned).TakeLast(1)];
        while (failed.Count is > 0 and <= LayoutsMax && failed[0].PricePlanned <= priceMax && !Rules.Deadline.IsCancellationRequested
            && Planner.Unlike(failed, confirmed) is { } other && other.PricePlanned <= priceMax)
        {
            Plan tried = await ConfirmAsync(_ => other).ConfigureAwait(false);
            if (tried.Trial is { IsConfirmed: true })
                return tried;
            failed.Add(tried);
        }
        return null;
    }

    /// <summary>Each rate starts from the design for the one before. The first that cannot be reached, or costs more than the
    /// budget, ends the list.</summary>
    private List<Plan> Frontier(Plan cheapest, double budget)
    {
        List<Plan> frontier = [];
        foreach (double multiple in Multiples.TakeWhile(_ => !Rules.Deadline.IsCancellationRequested))
        {
            if (multiple > 1 && frontier.Count > 0 && Highest(frontier[^1]) > 1.1 * multiple * Planner.Target.Tps)
                continue;
            Plan near = multiple > 1.25 && frontier.Count > 0 ? frontier[^1] : cheapest;
            if (Planner.Near(near, multiple * Planner.Target.Tps) is not { } plan)
                break;
            frontier.Add(plan);
            if (plan.PricePlanned > budget && multiple >= 2)
                break;
        }
        return frontier;
    }

    private async Task<PlanAnswer> WithoutDesignAsync(Plan last)
    {
        PlanAnswer answer = await BelowTargetAsync(last).ConfigureAwait(false);
        if (last.Outcome != PlanOutcome.Forbidden)
            return answer;
        answer = answer with { First = _study.Describe(answer.First), Hints = [.. Unfixed().Concat(LessTolerant(null))] };
        return answer with { IsOutOfTime = Rules.Deadline.IsCancellationRequested };
    }

    /// <summary>Finds the highest rate that the ceilings allow, and from there downwards one that a simulation confirms.</summary>
    private async Task<PlanAnswer> BelowTargetAsync(Plan last)
    {
        (double? calculated, Plan? refuted) = (Planner.Target.Tps, last.Trial is null ? null : last);
        if (last.Obstacle is { } obstacle)
        {
            (double Tps, PlanObstacle Obstacle)? reach = Planner.Reach(obstacle);
            (calculated, last) = (reach?.Tps, last with { Obstacle = reach?.Obstacle ?? obstacle });
        }
        Plan? nearest = null;
        async Task TryAsync(double tps)
        {
            var lower = new PlanRun(_scenario, Planner.Target with { Tps = Planner.Rounded(tps) }, Rules, _runner);
            Plan plan = await lower.ConfirmAsync(margin => lower.Planner.Find(PlanAim.Cheapest, margin)).ConfigureAwait(false);
            // The highest rate comes from searches that keep the hardware, which may find a design that this one misses.
            if (plan.Outcome == PlanOutcome.Forbidden)
                plan = await lower.ConfirmAsync(margin => lower.Planner.Find(PlanAim.SmallestChange, margin)).ConfigureAwait(false);
            // A design that the deadline left without a trial does not replace a confirmed one.
            if (Stands(plan) && (nearest is null || plan.Trial is not null))
                nearest = lower._study.Describe(plan);
            else if (plan.Trial is not null)
                refuted = plan;
        }
        double? rate = last.Obstacle is null ? 0.8 * calculated : calculated;
        for (int step = 0; nearest is null && rate >= 1 && step < 3 && !Rules.Deadline.IsCancellationRequested; step++, rate *= 0.7)
            await TryAsync(rate.Value).ConfigureAwait(false);
        // The steps are long, so that few simulations find some rate. One more halves the last step.
        if (nearest is not null && refuted?.Target.Tps > 1.3 * nearest.Target.Tps && !Rules.Deadline.IsCancellationRequested)
            await TryAsync(Math.Sqrt(refuted.Target.Tps * nearest.Target.Tps)).ConfigureAwait(false);
        return Answer(last) with { Nearest = nearest, CalculatedTps = calculated, Refuted = refuted };
    }

    private IEnumerable<string> Unfixed() =>
        from key in Rules.Fixed
        let free = Cheapest(Rules with { Fixed = [.. Rules.Fixed.Except([key])] })
        where free is not null
        select $"without --fix {key}, a design reaches the target for {DesignWords.Price(free.PricePlanned)} (calculated)";

    /// <summary>A scenario with many validators makes every design as tolerant, which the user may not need.</summary>
    private IEnumerable<string> LessTolerant(Plan? cheapest)
    {
        int losses = Tolerance.OfQuorum(_scenario.Experiment, LossUnit.Node);
        if (Rules.Survive is null && losses > 1 && Cheapest(Rules with { Survive = LossUnit.Container }) is { } free
            && free.PricePlanned < 0.9 * (cheapest?.PricePlanned ?? double.PositiveInfinity))
        {
            yield return $"designs tolerate the loss of {Counted.Of(losses, "validator")}, as the scenario does; with --survive container, "
                + $"one reaches the target for {DesignWords.Price(free.PricePlanned)} (calculated)";
        }
    }

    private Plan? Cheapest(PlanRules rules) => rules.Deadline.IsCancellationRequested ? null
        : new Planner(_scenario.Experiment, _scenario.Reading.ContainerGroups, Planner.Target, rules)
            .Find(PlanAim.Cheapest, Margin.Usual) is { Outcome: not PlanOutcome.Forbidden } plan ? plan : null;
}
