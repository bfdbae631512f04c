using Aurigraph.Calibration.Fitting;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Measurement.Learning;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Units;

namespace Aurigraph.Runs.Learning;

/// <summary>Fits the costs with which simulations of a scenario use what its running network used.
/// <para>Simulations count the work at a few loads, and the metrics say what it took. The counts depend on the costs, so simulating and
/// solving take turns, on the first two thirds of the history. The last simulations project the rest, which has given them nothing but
/// its load. Only then are the costs fitted to all steps.</para></summary>
public sealed class NetworkFit
{
    /// <summary>Key of the time of a durable write.</summary>
    internal const string Sync = "diskSyncLatency";

    private const string Waking = "wakeUpLatency";
    private const int StepsMin = 3;

    /// <summary>Guesses in nanoseconds: the delay of a wake-up, how far it may be from that, and the step for its effect.</summary>
    private static readonly (double Expected, double Spread, double Step) Delay = (10e3, 150e3, 100e3);

    private readonly LoadedScenario _scenario;
    private readonly NetworkHistory _history;
    private readonly CancellationToken _cancellation;
    private readonly HistoryStep[] _steady;
    private readonly LearnedTable _table;
    private readonly LoadGrid _grid;
    private readonly ContainerKinds _kinds;
    private readonly DateTimeOffset[] _restarts;
    private double? _wakeUps;

    private NetworkFit(LoadedScenario scenario, NetworkHistory history, string tableName, CancellationToken cancellation)
    {
        (_scenario, _history, _cancellation) = (scenario, history, cancellation);
        _steady = [.. history.Steps.Where(step => step.IsSteady)];
        if (_steady.Length < StepsMin)
        {
            throw new MonitoringException($"the range has {Counted.Of(_steady.Length, "step")} in which all nodes ran and were scraped, "
                + $"and a fit needs {StepsMin}; choose a longer range with --from and --to");
        }
        string scheme = CostTableFile.KeyOf(scenario.Experiment.Crypto.Scheme);
        _table = new LearnedTable(tableName, history, CostGuesses.For(history.Software is null, scheme), scheme);
        _grid = new LoadGrid(_steady, scenario.Experiment);
        _kinds = new ContainerKinds(scenario.Experiment.Deployment, _steady.All(step => step.Containers.Count(c => c.HasLeader) == 1));
        _restarts = [.. _steady[0].Containers.Select((_, i) => _steady
            .FirstOrDefault(step => step.Containers[i].Uptime < step.End - _steady[0].End)?.End ?? DateTimeOffset.MaxValue)];
    }

    /// <summary>Fits the costs. It takes up to a minute, however long the history is.</summary>
    /// <param name="scenario">The scenario of the network. Its load, faults and costs do not matter.</param>
    /// <param name="history">What the network did.</param>
    /// <param name="tableName">Name of the cost table.</param>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <param name="token">Cancels the fit.</param>
    /// <returns>What was learned, and the text of the cost table.</returns>
    /// <exception cref="MonitoringException">The history has too few steady steps, or gives costs that no table can state.</exception>
    /// <exception cref="OperationCanceledException">The fit was cancelled.</exception>
    public static (LearnedNetwork Learned, string TableText) Run(
        LoadedScenario scenario, NetworkHistory history, string tableName, IProgressDisplay? display, CancellationToken token)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(history);
        display?.Say("Fitting the costs.");
        return new NetworkFit(scenario, history, tableName, token).Run();
    }

    private (LearnedNetwork Learned, string TableText) Run()
    {
        HistoryStep[] first = _steady[..(_steady.Length * 2 / 3)];
        BoundedCost[] costs =
            [.. _table.Guesses.Cpu.Concat(_table.Guesses.Memory).Select(g => new BoundedCost(g.Key, g.Value, g.Value, g.Value, [])),
            .. Syncs(first), new(Waking, Delay.Expected, Delay.Expected, Delay.Expected, [])];
        ExperimentDefinition network = With(costs);
        CpuModel model = Simulate(network);
        // Where batches close by age, the counts hardly depend on the costs.
        bool isSettled = network.Batching.Policy == BatchingPolicy.Age && network.Deployment.AllNodes.Count() > 20;
        for (int round = isSettled ? 1 : 4; round > 0; round--)
        {
            costs = Solve(first, network, model, fitsDelay: _wakeUps is not null);
            network = With(costs);
            model = Simulate(network);
            _wakeUps ??= WakeUpsOnPath(network, model, first);
        }
        CheckedStep[] steps = [.. Project(network, model, Solve(first, network, model, fitsDelay: false))];
        for (int round = isSettled ? 0 : 2; round > 0; round--)
            model = Simulate(network = With(Solve(_steady, network, model, fitsDelay: true)));
        LearnedCost[] learned = [.. Solve(_steady, network, model, fitsDelay: true).Select(LearnedTable.Judged)];
        With(learned);
        return (new LearnedNetwork
        {
            Scenario = network.Name,
            Software = _history.Software,
            Costs = learned,
            Steps = steps,
            FittedUntil = first[^1].End,
            Errors = [.. PastErrors.Of(steps.Where(step => step.IsSteady && step.End > first[^1].End))],
            Open = [.. OpenQuestions.Of(learned, _steady, _grid)],
            Notes = [.. OpenQuestions.Differences(_scenario with { Experiment = network }, _history, _steady, model), .. _history.Notes],
        }, _table.Text(learned));
    }

    private ExperimentDefinition With(IEnumerable<BoundedCost> costs) => With(costs.Select(LearnedTable.Judged));

    /// <summary>Reads the scenario with a table, as a later run will.</summary>
    private ExperimentDefinition With(IEnumerable<LearnedCost> costs)
    {
        ScenarioReading reading = ScenarioReader.Read(_scenario.File, [.. _scenario.Overrides, _table.Override(costs)]);
        return reading.Experiment ?? throw new MonitoringException(
            $"the scenario is not valid with the fitted costs: {reading.Errors[0].Path}: {reading.Errors[0].Message}");
    }

    private CpuModel Simulate(ExperimentDefinition network) => new(_grid, _kinds, _grid.Simulate(network, _kinds, _cancellation),
        key => key == CostGuesses.Signatures ? network.Machine.CryptoSpeed : network.Machine.CoreSpeed);

    private bool IsRestarted(HistoryStep step, int container) => step.End >= _restarts[container];

    private BoundedCost[] Solve(HistoryStep[] steps, ExperimentDefinition network, CpuModel model, bool fitsDelay)
    {
        IReadOnlyList<BoundedCost> memory =
            FactorFit.Solve(_table.Guesses.Memory, new MemoryModel(_history, network, model).Observations(steps, IsRestarted),
                sharesSpeed: false);
        double delay = network.Costs.Node.Of(NodeCost.WakeUpLatency);
        return
        [
            .. FactorFit.Solve(_table.Guesses.Cpu, model.Observations(steps, IsRestarted), sharesSpeed: true),
            fitsDelay ? FitDelay(steps, model, delay) : new BoundedCost(Waking, delay, delay, delay, []), .. Syncs(steps), .. memory,
        ];
    }

    /// <summary>The time of a sync is measured, and needs no fit. Under load it includes waits for a core, which simulations add
    /// themselves, so the faster steps count.</summary>
    private static IEnumerable<BoundedCost> Syncs(HistoryStep[] steps) =>
        steps.Select(step => step.SyncMs * 1e6).OfType<double>().Where(time => time > 0).ToArray() is { Length: > 0 } times
            ? [new BoundedCost(Sync, Quantile.Of(times, 0.25), 0.9 * Quantile.Of(times, 0.05), 1.1 * Quantile.Of(times, 0.75), [])] : [];

    /// <summary>How many wake-ups a transaction waits for, at the load that the steps have least of a queue at.</summary>
    private double WakeUpsOnPath(ExperimentDefinition network, CpuModel model, HistoryStep[] steps)
    {
        int point = Array.FindIndex(model.Runs, run => run.FinalityMs is not null);
        if (point < 0 || !Array.Exists(steps, step => step.FinalityMs is not null))
            return 0;
        NodeCosts slower = network.Costs.Node.With(NodeCost.WakeUpLatency, network.Costs.Node.Of(NodeCost.WakeUpLatency) + Delay.Step);
        double? later =
            _grid.Simulate(point, network with { Costs = network.Costs with { Node = slower } }, _kinds, _cancellation).FinalityMs;
        // Chance moves a long finality by more than the step does. A transaction passes at least three threads, and at most some twenty.
        return Math.Clamp((later - model.Runs[point].FinalityMs).GetValueOrDefault() * 1e6 / Delay.Step, 3, 20);
    }

    /// <summary>The delay of a wake-up is the only cost that is fitted to finality. Where the model is far off, a queue is the cause, so
    /// such loads count little.</summary>
    private BoundedCost FitDelay(HistoryStep[] steps, CpuModel model, double delay)
    {
        double wakeUps = _wakeUps.GetValueOrDefault();
        Observation[] finality = [.. steps.Where(step => step.FinalityMs > 0 && model.At(step, run => run.FinalityMs) is not null)
            .GroupBy(step => _grid.Around(step).MaxBy(at => at.Weight).Point).OrderBy(level => level.Key).Select(level =>
            {
                double measured = 1e6 * Quantile.Median([.. level.Select(step => step.FinalityMs!.Value)]);
                double simulated = 1e6 * Quantile.Median([.. level.Select(step => model.At(step, run => run.FinalityMs)!.Value)]);
                return new Observation($"{level.Key}", new Dictionary<string, double> { [Waking] = wakeUps },
                    measured - simulated + (wakeUps * delay), (0.1 * Math.Max(measured, simulated)) + (Math.Abs(measured - simulated) / 2));
            })];
        FittedCost fitted = NonNegativeFit.Solve([new UnknownCost(Waking, Delay.Expected, Delay.Spread)], finality).Costs[0];
        return new BoundedCost(Waking, fitted.Value, Math.Max(0, fitted.Value - fitted.HalfWidth), fitted.Value + fitted.HalfWidth, []);
    }

    private IEnumerable<CheckedStep> Project(ExperimentDefinition network, CpuModel model, BoundedCost[] fitted)
    {
        Dictionary<string, double> costs = fitted.ToDictionary(cost => cost.Key, cost => cost.Value);
        var memory = new MemoryModel(_history, network, model);
        bool knowsMemory = costs.Keys.Any(key => key.StartsWith("memory", StringComparison.Ordinal));
        static double? All(HistoryStep step, Func<ContainerStep, double?> figure) =>
            step.Containers.All(c => figure(c) is not null) ? step.Containers.Sum(figure) : null;
        return _history.Steps.Select(step => new CheckedStep(step.End, step.IsSteady,
            new StepFigures(step.Tps, step.FinalityMs, All(step, c => c.Cores), All(step, c => c.MemoryBytes)),
            !step.IsSteady ? default : new StepFigures(model.Tps(step), step.Tps > 0 ? model.At(step, run => run.FinalityMs) : null,
                model.Cores(step, costs), knowsMemory ? memory.Bytes(step, costs) : null)));
    }
}
