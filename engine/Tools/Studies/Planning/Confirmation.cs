using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Scenarios;

namespace Aurigraph.Studies.Planning;

/// <summary>Simulates the designs of a search in their order, until one passes. Thread-safe.</summary>
/// <param name="study">Reads the designs, and has the rules.</param>
/// <param name="runner">Runs the simulations; null for none.</param>
internal sealed class Confirmation(PlanStudy study, IProbeRunner? runner)
{
    private readonly List<Plan> _failed = [];

    /// <summary>The simulations that a design must pass, given its scenario.</summary>
    public delegate Task<DesignTrial> Test(IProbeRunner runner, Plan plan, ScenarioReading design);

    /// <summary>The designs that failed, in order. Read it only while no search runs.</summary>
    public IReadOnlyList<Plan> Failed => _failed;

    private PlanRules Rules => study.Planner.Rules;

    /// <summary>Returns the cheapest design that is confirmed, or else the first that was tried, since larger ones did not help; null if
    /// the search has none. A design without a trial was not simulated.</summary>
    /// <param name="search">The search, which is told of each failure.</param>
    /// <param name="next">Takes the next design from a search.</param>
    /// <param name="test">What it must pass; null for the target and the losses that it must survive.</param>
    public async Task<Plan?> RunAsync(DesignSearch search, Func<DesignSearch, Plan?> next, Test? test = null)
    {
        var choice = new Choice<Plan>(SearchConstants.SimulationsMax);
        return await choice.MakeAsync(Ranking(choice, search, next), async plan =>
        {
            Plan tried = await TryAsync(plan, test).ConfigureAwait(false);
            // A design whose time ran out is better than none, but not better than one that is confirmed.
            return (tried, tried.Trial?.IsConfirmed ?? choice.Best is null);
        }).ConfigureAwait(false) ?? (choice.Failed is [var first, ..] ? first : null);
    }

    /// <summary>A design with its trial. It has none without a runner, or if the deadline passes.</summary>
    public async Task<Plan> TryAsync(Plan plan, Test? test = null)
    {
        if (runner is null)
            return plan;
        try
        {
            ScenarioReading design = study.Read(plan);
            DesignTrial trial = await (test?.Invoke(runner, plan, design)
                ?? DesignTrial.RunAsync(runner, design.Experiment!, plan.Target, Rules)).ConfigureAwait(false);
            plan = plan with { Trial = trial };
            lock (_failed)
                _failed.AddRange(trial.IsConfirmed ? [] : [plan]);
            return plan;
        }
        catch (OperationCanceledException) when (Rules.Deadline.IsCancellationRequested)
        {
            return plan;
        }
    }

    /// <summary>Larger and larger designs until one passes. If the last step was a long one, then sizes between its two ends.</summary>
    private IEnumerable<Plan> Ranking(Choice<Plan> choice, DesignSearch search, Func<DesignSearch, Plan?> next)
    {
        double failed = double.PositiveInfinity;
        while (next(search) is { } plan)
        {
            yield return plan;
            if (choice.Best is not null)
                break;
            failed = search.Growth;
            search.Refute();
        }
        double passed = search.Growth;
        while (choice.Best is { } best && passed / failed > SearchConstants.SizeResolution && !Rules.Deadline.IsCancellationRequested)
        {
            double middle = Math.Sqrt(passed * failed);
            Plan? smaller = next(search.Again(middle));
            if (smaller?.Bill.Total < best.Bill.Total && !choice.Failed.Any(other => other.Changes.SequenceEqual(smaller.Changes)))
                yield return smaller;
            (passed, failed) = smaller?.Bill.Total >= choice.Best.Bill.Total ? (middle, failed) : (passed, middle);
        }
    }
}
