using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;

namespace Aurigraph.Studies.Planning;

/// <summary>Finds the recommendation: the first design of the search that meets the target in enough draws, and in its simulations. If
/// there is none, it finds the design with the largest margin, and the highest rate that can be ordered.</summary>
internal sealed class OrderSearch
{
    private readonly LoadedScenario _scenario;
    private readonly PlanStudy _study;
    private readonly IProbeRunner? _runner;
    private readonly DesignSearch _search;

    /// <summary>The designs that were checked against draws, in order.</summary>
    private readonly List<Order> _judged = [];

    /// <summary>Prepares a search; without a runner, it only calculates.</summary>
    public OrderSearch(LoadedScenario scenario, PlanTarget target, PlanRules rules, IProbeRunner? runner)
    {
        (_scenario, _runner) = (scenario, runner);
        _study = new PlanStudy(scenario, target, rules with { IsForOrder = true, Horizon = rules.HorizonOfBill(scenario.Experiment) });
        _search = Planner.Search(PlanAim.Recommended, _study.HeadroomOfOrder);
    }

    /// <summary>Is called with each design before it is simulated.</summary>
    public Action<Order>? OnCalculated { get; init; }

    public Planner Planner => _study.Planner;

    private PlanRules Rules => Planner.Rules;

    /// <summary>The search for a lower target, which creates fewer records than the scenario was given for its own.</summary>
    public static OrderSearch ForLower(LoadedScenario scenario, PlanTarget target, PlanRules rules, IProbeRunner? runner)
    {
        (scenario, rules) = AgedScenario.Of(scenario, target, rules);
        return new OrderSearch(scenario, target, rules, runner);
    }

    /// <summary>The answer has no order if no design carries the target.</summary>
    /// <exception cref="CapacityException">No machine of the list is large enough.</exception>
    /// <exception cref="Capacity.UnsafeProbeException">A simulation violated a safety property.</exception>
    public async Task<PlanAnswer> FindAsync()
    {
        var confirmation = new Confirmation(_study, _runner);
        Plan? plan = await Task.Run(() => confirmation.RunAsync(_search, NextQualified)).ConfigureAwait(false);
        (Plan? refusal, Plan? highest) = (null, null);
        if (plan is null)
        {
            refusal = _search.Refusal();
            double? rate = _judged.Count > 0 ? _judged.Max(order => order.Assurance.SafeTps) : Planner.HighestRate(refusal);
            highest = HighestOrder(rate);
            plan = Widest(rate) is { } widest ? await confirmation.TryAsync(widest).ConfigureAwait(false) : null;
        }
        if (plan is null && refusal!.Obstacle is { Law: PlanObstacle.Machines } misfit && !Rules.Deadline.IsCancellationRequested)
            throw new CapacityException(_scenario.Experiment.Name, OrderWords.Misfit(Rules.Machines!.Source, misfit, highest));
        // If every layout reached the target by its ceilings, the refusal has none that came closest, and so names no limit.
        PlanObstacle? limit = refusal?.Obstacle is { Resource: not "tolerance" } found ? found : null;
        Order? order = plan is null ? null : OrderOf(plan) with { Obstacle = limit };
        return new PlanAnswer
        {
            Scenario = _scenario.Experiment,
            Rules = Rules,
            First = order?.Design ?? refusal!,
            Order = order,
            HighestOrder = order is { Qualifies: true } ? null : highest,
            Failed = confirmation.Failed,
            IsSimulated = _runner is not null,
            IsOutOfTime = Rules.Deadline.IsCancellationRequested,
        };
    }

    /// <summary>A design of another search as the nearest one, after this search has found none.</summary>
    public Order Instead(Plan design, PlanObstacle? obstacle)
    {
        Order order = OrderOf(design with { Aims = [PlanAim.Recommended] });
        return order with { Shortfall = order.Shortfall ?? "it does not keep all rules of a recommendation", Obstacle = obstacle };
    }

    private Plan? NextQualified()
    {
        while (_judged.Count < SearchConstants.SampledMax && _search.Next() is { } plan)
        {
            Order order = _study.Judge(plan);
            _judged.Add(order);
            if (order.Qualifies)
            {
                OnCalculated?.Invoke(order);
                return plan;
            }
            if (Rules.Deadline.IsCancellationRequested)
                break;
            _search.Reject();
        }
        return null;
    }

    /// <summary>The design with the largest margin that any has; null if none reaches the target.</summary>
    /// <param name="rate">The highest rate at which the ceilings of a design have the whole margin; null if there is none.</param>
    private Plan? Widest(double? rate)
    {
        if (_judged.Count > 0)
            return _judged.MaxBy(order => order.Assurance.Held)!.Design;
        double headroom = ((1 + _study.HeadroomOfOrder) * (rate ?? 0) / Planner.Target.Tps) - 1;
        return Planner.Search(PlanAim.Recommended, Math.Max(SearchConstants.Headroom, headroom)).Next();
    }

    /// <summary>The calculated recommendation for the highest rate that has one, from a rate downwards. After a miss, it goes on from the
    /// rate that the surest design reached in enough draws.</summary>
    private Plan? HighestOrder(double? rate)
    {
        for (int step = 0; step < SearchConstants.StepsDownMax && rate >= 1 && !Rules.Deadline.IsCancellationRequested; step++)
        {
            double tps = Planner.Rounded(Math.Min(rate.Value, Planner.Target.Tps));
            OrderSearch lower = ForLower(_scenario, Planner.Target with { Tps = tps }, Rules, runner: null);
            if (tps < Planner.Target.Tps && lower.NextQualified() is { } plan)
                return plan;
            rate = lower._judged.Select(order => order.Assurance.SafeTps).Where(safe => safe < tps)
                .Append(SearchConstants.StepDown * tps).Max();
        }
        return null;
    }

    private Order OrderOf(Plan plan)
    {
        Order order = _judged.Find(judged => judged.Design.Changes == plan.Changes) ?? _study.Judge(plan);
        string? refuted = plan.Trial switch
        {
            null when _runner is not null => "the time ran out before a simulation confirmed it; raise --time-limit",
            { IsConfirmed: false } trial => $"in its simulation, {DesignWords.Failure(trial)}",
            { Horizon: { Holds: false } horizon } => order.Shortfall ?? $"it {DesignWords.Horizon(horizon)}",
            _ => null,
        };
        string? narrow = plan.Headroom < _study.HeadroomOfOrder ? "its ceilings leave too little room for the model's error" : null;
        return order with { Design = order.Design with { Trial = plan.Trial }, Shortfall = refuted ?? order.Shortfall ?? narrow };
    }
}
