using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;

namespace Aurigraph.Studies.Planning;

// The answer if no design passes its samples: the one with the largest margin, and the highest rate that can be ordered.
internal sealed partial class OrderSearch
{
    /// <summary>The search for a lower target, which creates fewer records than the scenario was given for its own.</summary>
    public static OrderSearch ForLower(LoadedScenario scenario, PlanTarget target, PlanRules rules, IProbeRunner? runner)
    {
        (scenario, rules) = AgedScenario.Of(scenario, target, rules);
        return new OrderSearch(scenario, target, rules, runner);
    }

    /// <summary>A design of another search as the nearest one, after this search has found none.</summary>
    public Order Instead(Plan design, PlanObstacle? obstacle)
    {
        Order order = OrderOf(design with { Aims = [PlanAim.Recommended] });
        return order with { Shortfall = order.Shortfall ?? "it does not keep all rules of a recommendation", Obstacle = obstacle };
    }

    private async Task<PlanAnswer> NearestAsync(Confirmation confirmation)
    {
        Plan refusal = _search.Refusal();
        double? rate = _judged.Count > 0 ? _judged.Max(order => order.Assurance.SafeTps) : Planner.HighestRate(refusal);
        Plan? highest = HighestOrder(rate);
        Plan? plan = Widest(rate) is { } widest ? await confirmation.TryAsync(widest).ConfigureAwait(false) : null;
        if (plan is null && refusal.Obstacle is { Law: PlanObstacle.Machines } misfit && !Rules.Deadline.IsCancellationRequested)
            throw new CapacityException(_scenario.Experiment.Name, OrderWords.Misfit(Rules.Machines!.Source, misfit, highest));
        // If every layout reached the target by its ceilings, the refusal has none that came closest, and so names no limit.
        PlanObstacle? limit = refusal.Obstacle is { Resource: not "tolerance" } found ? found : null;
        Order? nearest = plan is null ? null : OrderOf(plan) with { Obstacle = limit };
        return Answer(nearest?.Design ?? refusal, confirmation) with
        {
            Order = nearest,
            HighestOrder = nearest is { Qualifies: true } ? null : highest,
        };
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
            if (tps < Planner.Target.Tps && lower.NextQualified(lower._search) is { } plan)
                return plan;
            rate = lower._judged.Select(order => order.Assurance.SafeTps).Where(safe => safe < tps)
                .Append(SearchConstants.StepDown * tps).Max();
        }
        return null;
    }
}
