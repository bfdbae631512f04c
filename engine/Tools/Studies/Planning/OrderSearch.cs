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

/// <summary>Chooses the order, which is the machines and settings that <c>plan</c> recommends for a target: a rate, and conditions such as
/// a limit on finality. It is the cheapest design that passes three tests, each of which takes longer than the one before.
/// <list type="number">
/// <item>Formulas. A layout is a number of nodes for each role, the machines that they share, and their settings. A ceiling is the rate at
/// which one resource is full. The <see cref="DesignSearch"/> gives each layout the cheapest hardware whose ceilings exceed the target by
/// a margin, by default at least a quarter, and returns the designs cheapest first. The margin covers the model's error and the limit on
/// utilisation. With bursts, the hardware is sized so that their queue stays within the limits on finality. A design is left out if the
/// formulas already show that it misses such a limit.</item>
/// <item>Samples. The uncertain inputs and the model's error are sampled 64 times, and the formulas are applied to each sample. The design
/// must meet the target in enough of them, by default 90 % (<see cref="Assurance"/>).</item>
/// <item>Simulations at the target. First, the design must sustain it within the limit on utilisation, and nothing may fill up within
/// the horizon (usually 30 days). Second, it must sustain it with slower cores and tighter limits on finality, also after the loss of
/// each kind of container, host or site that the user wants it to survive. Third, all nodes must catch up after a restart of the
/// leader.</item>
/// </list>
/// <para>A design that fails gets more of what limited it, and competes with the other layouts again. A failed simulation shows that the
/// formulas overestimate this scenario, so all layouts are then sized for more load: 8 % more than before, and later up to 80 %. If a
/// design passes after such a long step, sizes in between are tried too (<see cref="Confirmation"/>). Layouts also grow a little once
/// several designs have failed their samples. <see cref="SearchConstants"/> has these factors.</para>
/// <para>The search gives up at its deadline, when no design is left, or when <see cref="SearchConstants.SampledMax"/> designs have been
/// sampled or <see cref="SearchConstants.SimulationsMax"/> simulated. It then answers with the design that the deadline interrupted, the
/// first that failed, or else the one with the largest margin (OrderSearch.Nearest.cs), and says why it does not qualify.</para></summary>
internal sealed partial class OrderSearch
{
    private readonly LoadedScenario _scenario;
    private readonly PlanStudy _study;
    private readonly IProbeRunner? _runner;
    private readonly DesignSearch _search;

    /// <summary>The designs that were sampled, the earliest first.</summary>
    private readonly List<Order> _judged = [];

    /// <summary>Prepares a search. The runner runs the simulations; without one, step 3 is left out.</summary>
    public OrderSearch(LoadedScenario scenario, PlanTarget target, PlanRules rules, IProbeRunner? runner)
    {
        (_scenario, _runner) = (scenario, runner);
        _study = new PlanStudy(scenario, target, rules with { IsForOrder = true, Horizon = rules.HorizonOfBill(scenario.Experiment) });
        _search = Planner.Search(PlanAim.Recommended, _study.HeadroomOfOrder);
    }

    /// <summary>Receives each design that has passed its samples.</summary>
    public Action<Order>? OnCalculated { get; init; }

    public Planner Planner => _study.Planner;

    private static string Stress => Invariant(
        $"with {SearchConstants.SlowerCores - 1:0 %} more CPU time and limits {1 - SearchConstants.TighterFinality:0 %} tighter");

    private PlanRules Rules => Planner.Rules;

    /// <summary>Runs the search. The answer has no order if no design reaches the target even by formulas.</summary>
    /// <exception cref="CapacityException">No machine that is for sale is large enough.</exception>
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
    private Plan? NextQualified(DesignSearch search)
    {
        while (_judged.Count < SearchConstants.SampledMax && search.Next() is { } plan)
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
            search.Reject();
        }
        return null;
    }

    /// <summary>Step 3. Each part does nothing if an earlier one has failed.</summary>
    private async Task<DesignTrial> TestAsync(IProbeRunner probes, Plan plan, ScenarioReading design)
    {
        DesignTrial whole = await DesignTrial.WholeAsync(probes, design.Experiment!, plan.Target, Rules).ConfigureAwait(false);
        whole = whole.Within(Rules.UtilisationMax);
        if (!whole.IsConfirmed)
            return whole;
        DesignTrial stressed = await StressAsync(probes, plan, design).ConfigureAwait(false);
        if (!stressed.IsConfirmed)
            return stressed with { Failure = $"{Stress}, {stressed.Failure}" };
        // The losses are repeated with the stated cores only if the slower ones exceeded the limit on utilisation.
        DesignTrial withLosses = stressed.Within(Rules.UtilisationMax).IsConfirmed ? whole with { Losses = stressed.Losses }
            : (await whole.WithLossesAsync(probes, plan.Target, Rules).ConfigureAwait(false)).Within(Rules.UtilisationMax);
        return await withLosses.WithRestartAsync(probes, plan.Target, plan.Highest, Rules.Deadline).ConfigureAwait(false);
    }

    /// <summary>Formulas ignore queues, so only a simulation shows whether finality has a margin. This one also has another seed.</summary>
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
