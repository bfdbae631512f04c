using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Studies.Capacity;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Studies.Planning;

/// <summary>Answers <c>plan</c>: finds the recommendation, and the designs of the three aims if they are needed.</summary>
public sealed class PlanRun
{
    private readonly LoadedScenario _scenario;
    private readonly PlanTarget _target;
    private readonly PlanRules _rules;
    private readonly IProbeRunner? _runner;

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
        (_target, _runner) = (target, runner);
        (_scenario, _rules) = AgedScenario.Of(scenario, target, rules);
    }

    /// <summary>Whether only the recommendation is shown. The three aims and the prices of other choices are then searched for only if
    /// no design qualifies.</summary>
    public bool IsBrief { get; init; }

    /// <summary>Finds the recommendation and, without a list of machines, up to three designs for the aims. When the deadline of the rules
    /// passes, returns what it has.</summary>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <exception cref="UnsafeProbeException">A simulation violated a safety property.</exception>
    /// <exception cref="CapacityException">No machine of the list is large enough, or a design is no valid scenario.</exception>
    public async Task<PlanAnswer> FindAsync(IProgressDisplay? display)
    {
        using IProgressTask? progress = display?.Begin("plan");
        PlanAnswer answer = await SearchAsync(progress).ConfigureAwait(false);
        progress?.Show(1, "done");
        return _scenario.Experiment.Costs.Software is not null ? answer
            : answer with { NodeRefusals = [.. NodeRefusals.Limits(answer.Shown.Experiment)] };
    }

    private async Task<PlanAnswer> SearchAsync(IProgressTask? progress)
    {
        progress?.Show(0, "the recommendation");
        var search = new OrderSearch(_scenario, _target, _rules, _runner)
        {
            OnCalculated = order => progress?.Show(0.2, $"confirming {OrderWords.Purchase(order.Design.Bill)}"),
        };
        var aims = new AimSearch(_scenario, _target, _rules, _runner);
        Task<PlanAnswer> ordering = WithAlternativesAsync(search);
        if (_rules.Machines is not null || (IsBrief && (await ordering.ConfigureAwait(false)).IsReached))
            return await ordering.ConfigureAwait(false);
        PlanAnswer[] answers = await Task.WhenAll(ordering, aims.FindAsync()).ConfigureAwait(false);
        (PlanAnswer ordered, PlanAnswer aimed) = (answers[0], answers[1]);
        Order? order = ordered.Order
            ?? (aimed.Designs.MinBy(design => design.Bill.Total) is { } nearest ? search.Instead(nearest, ordered.First.Obstacle) : null);
        return aimed with
        {
            Order = order,
            HighestOrder = ordered.HighestOrder,
            Failed = [.. aimed.Failed, .. ordered.Failed],
            IsOutOfTime = _rules.Deadline.IsCancellationRequested,
        };
    }

    /// <summary>Finds only the recommendation.</summary>
    /// <param name="confirmsLower">If the target is out of reach, the search calculates an order for the highest rate that is not. This
    /// says whether that order is simulated too.</param>
    /// <exception cref="UnsafeProbeException">A simulation violated a safety property.</exception>
    internal async Task<PlanAnswer> FindOrderAsync(bool confirmsLower)
    {
        PlanAnswer answer = await new OrderSearch(_scenario, _target, _rules, _runner).FindAsync().ConfigureAwait(false);
        if (!confirmsLower || answer is not { Order: null, HighestOrder.Target: { } lower })
            return answer;
        Order? nearest = (await OrderSearch.ForLower(_scenario, lower, _rules, _runner).FindAsync().ConfigureAwait(false)).Order;
        return answer with { Nearest = nearest is { Qualifies: true } ? nearest.Design : null, CalculatedTps = lower.Tps };
    }

    private async Task<PlanAnswer> WithAlternativesAsync(OrderSearch search)
    {
        PlanAnswer answer = await search.FindAsync().ConfigureAwait(false);
        return answer.Order is { } order && !IsBrief
            ? answer with { Order = new Alternatives(_scenario, search.Planner, order).Add() } : answer;
    }
}
