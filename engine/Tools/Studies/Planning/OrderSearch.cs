using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using static System.FormattableString;

namespace Aurigraph.Studies.Planning;

/// <summary>Chooses the order for a target: the cheapest design that passes three tests, each of which takes longer than the one before.
/// <list type="number">
/// <item>Formulas. A layout is a number of nodes for each role, the machines that they share, and their settings. The
/// <see cref="DesignSearch"/> gives each layout the cheapest hardware whose ceilings exceed the target by a margin, and hands the designs
/// out by their monthly bill. The margin covers the model's error and the limit on utilisation.</item>
/// <item>Samples. The uncertain inputs and the model's error are sampled 64 times, and by formulas the design must meet the target in the
/// share of them that the rules ask for (<see cref="Assurance"/>).</item>
/// <item>Simulations at the target. The design must sustain it within the limit on utilisation, then with slower cores and tighter limits
/// on finality, then after each loss that it must survive, and last after a restart of its leader.</item>
/// </list>
/// <para>A design that fails returns to the list one size larger, and competes with the other layouts again. A failed simulation shows
/// that the formulas overestimate this scenario, so all layouts are then sized for a little more load. The same happens once several
/// designs have failed their samples.</para>
/// <para>The search gives up after <see cref="SearchConstants.SampledMax"/> designs in step 2 or
/// <see cref="SearchConstants.SimulationsMax"/> in step 3. Its answer is then the design that came nearest, which is not called
/// recommended. Without a runner, it leaves out step 3.</para></summary>
internal sealed partial class OrderSearch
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

    private static string Stress => Invariant(
        $"with {SearchConstants.SlowerCores - 1:0 %} more CPU time and limits {1 - SearchConstants.TighterFinality:0 %} tighter");

    private PlanRules Rules => Planner.Rules;

    /// <summary>The answer has no order if no design carries the target.</summary>
    /// <exception cref="CapacityException">No machine of the list is large enough.</exception>
    /// <exception cref="Capacity.UnsafeProbeException">A simulation violated a safety property.</exception>
    public async Task<PlanAnswer> FindAsync()
    {
        var confirmation = new Confirmation(_study, _runner);
        if (await Task.Run(() => confirmation.RunAsync(_search, NextQualified, TestAsync)).ConfigureAwait(false) is not { } plan)
            return await NearestAsync(confirmation).ConfigureAwait(false);
        Order order = OrderOf(plan);
        return Answer(order.Design, confirmation) with { Order = order };
    }

    /// <summary>Steps 1 and 2: the cheapest design that is left and meets the target in enough samples.</summary>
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

    /// <summary>Step 3. The first simulation that fails ends the test.</summary>
    private async Task<DesignTrial> TestAsync(IProbeRunner probes, Plan plan, ScenarioReading design)
    {
        DesignTrial whole = await DesignTrial.WholeAsync(probes, design.Experiment!, plan.Target, Rules).ConfigureAwait(false);
        whole = whole.Within(Rules.UtilisationMax);
        if (!whole.IsConfirmed)
            return whole;
        DesignTrial stressed = await StressAsync(probes, plan, design).ConfigureAwait(false);
        if (!stressed.IsConfirmed)
            return stressed with { Failure = $"{Stress}, {stressed.Failure}" };
        // Losses that stay within the utilisation on slower cores need not run again on the stated ones.
        DesignTrial withLosses = stressed.Within(Rules.UtilisationMax).IsConfirmed ? whole with { Losses = stressed.Losses }
            : (await whole.WithLossesAsync(probes, plan.Target, Rules).ConfigureAwait(false)).Within(Rules.UtilisationMax);
        return await withLosses.WithRestartAsync(probes, plan.Target, plan.Highest, Rules.Deadline).ConfigureAwait(false);
    }

    /// <summary>Samples have no queues, so a margin of finality shows only in runs: with slower cores and another seed.</summary>
    private Task<DesignTrial> StressAsync(IProbeRunner probes, Plan plan, ScenarioReading design)
    {
        static string Slower(string key, double speed) => Invariant($"machine.{key}={speed / SearchConstants.SlowerCores:0.######}");
        ExperimentDefinition stated = design.Experiment!;
        string[] speeds = [Slower("coreSpeed", stated.Machine.CoreSpeed), Slower("cryptoSpeed", stated.Machine.CryptoSpeed)];
        ExperimentDefinition slower = ScenarioReader.ReadText(design.ResolvedYaml, "design.yaml", speeds).Experiment
            ?? throw new CapacityException(stated.Name, "its cores cannot be made slower for a trial; raise the speeds in `machine`");
        Threshold[] limits = [.. plan.Target.Conditions
            .Select(c => c.LimitedFinality is null ? c : c with { Limit = SearchConstants.TighterFinality * c.Limit })];
        return DesignTrial.RunAsync(probes, slower with { Seed = stated.Seed ^ 0x100 }, plan.Target with { Conditions = limits }, Rules);
    }

    private PlanAnswer Answer(Plan first, Confirmation confirmation) => new()
    {
        Scenario = _scenario.Experiment,
        Rules = Rules,
        First = first,
        Failed = confirmation.Failed,
        IsSimulated = _runner is not null,
        IsOutOfTime = Rules.Deadline.IsCancellationRequested,
    };

    /// <summary>A design as an order, with the reason if it does not qualify.</summary>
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
