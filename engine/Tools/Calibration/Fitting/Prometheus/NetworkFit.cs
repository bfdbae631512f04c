using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Learning;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>Fits the costs with which simulations of a scenario use what its running network used.
/// <para>Simulations count the work at a few loads, and the metrics say what it took. The counts depend on the costs, so simulating and
/// solving take turns, on the first two thirds of the history. The last simulations project the rest, which has given them nothing but
/// its load. Only then are the costs fitted to all steps.</para></summary>
public sealed class NetworkFit
{
    /// <summary>Key of the time of a durable write.</summary>
    internal const string Sync = "diskSyncLatency";

    private const int StepsMin = 3;

    private readonly LoadedScenario _scenario;
    private readonly NetworkHistory _history;
    private readonly CancellationToken _cancellation;
    private readonly HistoryStep[] _steady;
    private readonly LearnedTable _table;
    private readonly LoadGrid _grid;
    private readonly ContainerKinds _kinds;
    private readonly DateTimeOffset[] _restarts;
    private readonly FinalityModel _finality;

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
        _finality = new FinalityModel(history.IsTimedFromAdmission);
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
            .. Syncs(first), FinalityModel.Guess];
        ExperimentDefinition network = With(costs);
        CpuModel model = Simulate(network);
        // Where batches close by age, the counts hardly depend on the costs.
        bool isSettled = network.Batching.Policy == BatchingPolicy.Age && network.Deployment.AllNodes.Count() > 20;
        for (int round = isSettled ? 1 : 4; round > 0; round--)
        {
            costs = Solve(first, network, model, fitsDelay: _finality.KnowsWakeUps);
            network = With(costs);
            model = Simulate(network);
            if (!_finality.KnowsWakeUps)
                _finality.CountWakeUps(network, model, first, _cancellation);
        }
        CheckedStep[] steps = [.. Project(network, model, Solve(first, network, model, fitsDelay: false))];
        for (int round = isSettled ? 0 : 2; round > 0; round--)
            model = Simulate(network = With(Solve(_steady, network, model, fitsDelay: true)));
        LearnedCost[] learned = [.. Solve(_steady, network, model, fitsDelay: true).Select(LearnedTable.Judged)];
        With(learned);
        string?[] doubts = [new BusySteps(_steady, network.Batching.Policy).Warning, _finality.Warning(_steady, model)];
        var result = new LearnedNetwork
        {
            Scenario = network.Name,
            Software = _history.Software,
            Costs = learned,
            Steps = steps,
            FittedUntil = first[^1].End,
            Errors = [.. PastErrors.Of(steps.Where(step => step.IsSteady && step.End > first[^1].End))],
            Open = [.. OpenQuestions.Of(learned, _steady, _grid), .. doubts.OfType<string>()],
            Notes = [.. OpenQuestions.Differences(_scenario with { Experiment = network }, _history, _steady, model), .. _history.Notes],
        };
        return (result, _table.Text(learned, LearnedText.FailedCheck(result)));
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
        var busy = new BusySteps(steps, network.Batching.Policy);
        HistoryStep[] quiet = [.. steps.Where(step => !busy.IsBusy(step))];
        return
        [
            .. FactorFit.Solve(_table.Guesses.Cpu, model.Observations(steps, IsRestarted, busy.Weight), sharesSpeed: true),
            fitsDelay ? _finality.FitDelay(quiet, model, delay) : FinalityModel.Fixed(delay), .. Syncs(steps), .. memory,
        ];
    }

    /// <summary>The time of a sync is measured, and needs no fit. Under load it includes waits for a core, which simulations add
    /// themselves, so the faster steps count.</summary>
    private static IEnumerable<BoundedCost> Syncs(HistoryStep[] steps) =>
        steps.Select(step => step.SyncMs * 1e6).OfType<double>().Where(time => time > 0).ToArray() is { Length: > 0 } times
            ? [new BoundedCost(Sync, Quantile.Of(times, 0.25), 0.9 * Quantile.Of(times, 0.05), 1.1 * Quantile.Of(times, 0.75), [])] : [];

    private IEnumerable<CheckedStep> Project(ExperimentDefinition network, CpuModel model, BoundedCost[] fitted)
    {
        Dictionary<string, double> costs = fitted.ToDictionary(cost => cost.Key, cost => cost.Value);
        var memory = new MemoryModel(_history, network, model);
        bool knowsMemory = costs.Keys.Any(key => key.StartsWith("memory", StringComparison.Ordinal));
        static double? All(HistoryStep step, Func<ContainerStep, double?> figure) =>
            step.Containers.All(c => figure(c) is not null) ? step.Containers.Sum(figure) : null;
        return _history.Steps.Select(step => new CheckedStep(step.End, step.IsSteady,
            new StepFigures(step.Tps, step.FinalityMs, All(step, c => c.Cores), All(step, c => c.MemoryBytes)),
            !step.IsSteady ? default : new StepFigures(model.Tps(step), step.Tps > 0 ? model.At(step, _finality.Of) : null,
                model.Cores(step, costs), knowsMemory ? memory.Bytes(step, costs) : null)));
    }
}
