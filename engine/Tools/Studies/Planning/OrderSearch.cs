using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;

namespace Aurigraph.Studies.Planning;

/// <summary>Finds the recommendation: the lowest bill that meets the target in enough draws. It raises the margin until a design does. If
/// no design has that margin, it takes the largest that one has, and says so.</summary>
internal sealed class OrderSearch
{
    private const int RoundsMax = 6;
    private const double StepMin = 1.05;
    private const double StepMax = 1.6;

    /// <summary>The last few percent below a limit would take the dearest of everything.</summary>
    private const double BelowLimit = 0.93;

    private readonly LoadedScenario _scenario;
    private readonly PlanStudy _study;
    private readonly IProbeRunner? _runner;
    private readonly Dictionary<string, Order> _judged = new(StringComparer.Ordinal);
    private double _factor;
    private Plan? _last;
    private PlanObstacle? _obstacle;

    /// <summary>Prepares a search; without a runner, it only calculates.</summary>
    public OrderSearch(LoadedScenario scenario, PlanTarget target, PlanRules rules, IProbeRunner? runner)
    {
        (_scenario, _runner) = (scenario, runner);
        _study = new PlanStudy(scenario, target, rules with { IsForOrder = true, Horizon = rules.HorizonOfBill(scenario.Experiment) });
        double slowest = _study.Error?.Quantile(Math.Clamp(1 - rules.Confidence, 0.01, 0.99)) ?? 1;
        _factor = Math.Max(1, 1 / Math.Min(slowest, rules.UtilisationMax) / Margin.Usual.Multiple);
    }

    /// <summary>Is called with each design before it is simulated.</summary>
    public Action<Order>? OnCalculated { get; init; }

    public Planner Planner => _study.Planner;

    /// <summary>The answer has no order if no design carries the target.</summary>
    /// <exception cref="CapacityException">No machine of the list is large enough.</exception>
    /// <exception cref="Capacity.UnsafeProbeException">A simulation violated a safety property.</exception>
    public async Task<PlanAnswer> FindAsync()
    {
        PlanRules rules = Planner.Rules;
        var confirmation = new Confirmation(_study, _runner)
        {
            AttemptsMax = 6,
            NeedsMargin = design => Judged(design).Qualifies,
        };
        Plan plan = await Task.Run(() => confirmation.RunAsync(Calculate)).ConfigureAwait(false);
        if (plan.Obstacle is { Law: PlanObstacle.Machines } misfit && !rules.Deadline.IsCancellationRequested)
        {
            throw new CapacityException(_scenario.Experiment.Name, $"nothing on the list fits ({rules.Machines!.Source}): a machine for "
                + $"{misfit.Formula}. Add a larger machine or volume, or lower the target or storage.retention. Nothing was written");
        }
        Order? order = plan.Outcome == PlanOutcome.Forbidden ? null : OrderOf(plan);
        return new PlanAnswer
        {
            Scenario = _scenario.Experiment,
            Rules = rules,
            First = order?.Design ?? plan,
            Order = order,
            Failed = confirmation.Failed,
            IsSimulated = _runner is not null,
            IsOutOfTime = rules.Deadline.IsCancellationRequested,
        };
    }

    /// <summary>A design of another search as the nearest one, after this search has found none.</summary>
    public Order Instead(Plan design, PlanObstacle? obstacle)
    {
        Order order = OrderOf(design with { Aims = [PlanAim.Recommended] });
        return order with { Shortfall = order.Shortfall ?? "it does not keep all rules of a recommendation", Obstacle = obstacle };
    }

    private Order OrderOf(Plan plan)
    {
        Order order = Judged(plan);
        string? refuted = plan.Trial switch
        {
            null when _runner is not null => "the time ran out before a simulation confirmed it; raise --time-limit",
            { IsConfirmed: false } trial => $"in its simulation, {DesignWords.Failure(trial)}",
            { Horizon: { Holds: false } horizon } => order.Shortfall ?? $"it {DesignWords.Horizon(horizon)}",
            _ => null,
        };
        return order with
        {
            Design = order.Design with { Trial = plan.Trial },
            Shortfall = refuted ?? order.Shortfall,
            Obstacle = order.Qualifies ? null : _obstacle,
        };
    }

    private Order Judged(Plan plan)
    {
        string key = string.Join(' ', plan.Changes);
        return _judged.TryGetValue(key, out Order? known) ? known : _judged[key] = _study.Judge(plan);
    }

    private Plan Calculate(Margin margin)
    {
        Plan plan = Widened(margin);
        if (plan.Outcome != PlanOutcome.Forbidden)
            OnCalculated?.Invoke(Judged(plan));
        return plan;
    }

    private Plan Widened(Margin margin)
    {
        Plan? best = null;
        for (int round = 0; round < RoundsMax; round++)
        {
            Plan plan = Recommend(margin with { Factor = _factor });
            if (plan.Outcome == PlanOutcome.Forbidden)
                return Surer(best, Widest(plan, least: best?.Margin.Factor ?? 1));
            Assurance assurance = Judged(plan).Assurance;
            double wanting = Math.Max(plan.Target.Tps / assurance.SafeTps, assurance.Utilisation / Planner.Rules.UtilisationMax);
            if (wanting <= 1 || Planner.Rules.Deadline.IsCancellationRequested)
                return plan;
            best = Surer(best, plan);
            // Machines come in steps, so a design may already have more margin than it was asked for.
            double present = plan.Highest / plan.Target.Tps / plan.Margin.Multiple;
            if (assurance.SafeTps > 0)
                _factor *= Math.Clamp(present * wanting, StepMin, Math.Max(StepMax, StepMin * present));
            else if (margin.Roomier() is { } roomier)
                margin = roomier;
            else
                break;
        }
        return best!;
    }

    /// <summary>Lowers a margin that no design has until one has it. Cores are for sale even if a single thread is the limit, so it tries
    /// to keep their margin.</summary>
    private Plan Widest(Plan plan, double least)
    {
        (_obstacle, double wanted) = (plan.Obstacle, _factor);
        for (int round = 1; plan.Obstacle is { } obstacle && _factor > least; round++)
        {
            double allowed = obstacle.Limit / plan.Target.Tps / (1 + plan.Margin.Headroom);
            _factor = round == RoundsMax ? least : Math.Max(least, BelowLimit * Math.Min(_factor, allowed));
            plan = Recommend(plan.Margin with { Factor = _factor });
        }
        return plan.Obstacle is null && !Judged(plan).Qualifies && wanted > _factor
            ? Surer(plan, Recommend(plan.Margin.WithSpareCores())) : plan;
    }

    private Plan Surer(Plan? one, Plan other)
    {
        (bool, int) Rank(Plan plan) => plan.Obstacle is null ? (Judged(plan).Qualifies, Judged(plan).Assurance.Held) : (false, -1);
        return one is null || Rank(other).CompareTo(Rank(one)) > 0 ? other : one;
    }

    private Plan Recommend(Margin margin) => _last = Planner.Recommend(margin, _last);
}
