using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Learning;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>What a <see cref="CostFit"/> finds in the metrics of a running network. It sees the first two thirds of the history, and is
/// backtested on the rest. Only then does it see all steps.</summary>
/// <param name="Learned">The costs, the backtest and what is left open.</param>
/// <param name="TableText">The text of the cost table.</param>
public sealed record NetworkCosts(LearnedNetwork Learned, string TableText)
{
    /// <summary>Above this many nodes, simulations take long.</summary>
    private const int SmallNetworkNodesMax = 20;

    /// <summary>Fits the costs. It takes up to a minute, however long the history is.</summary>
    /// <param name="scenario">The scenario of the network. Its load, faults and costs do not matter.</param>
    /// <param name="history">What the network did.</param>
    /// <param name="tableName">Name of the cost table.</param>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <param name="cancellation">Cancels the fit.</param>
    /// <exception cref="MonitoringException">The history has too few steady steps, or gives costs that no table can state.</exception>
    /// <exception cref="OperationCanceledException">The fit was cancelled.</exception>
    public static NetworkCosts Of(
        LoadedScenario scenario, NetworkHistory history, string tableName, IProgressDisplay? display, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(history);
        var network = new MonitoredNetwork(scenario, history, tableName);
        display?.Say($"Fitting the costs to a mean load of {NumberFormat.Short(network.Steady.Average(step => step.Tps) ?? 0)} TPS.");
        (int beforeBacktest, int afterBacktest) = Recounts(scenario.Experiment);
        HistoryStep[] training = network.Steady[..(network.Steady.Length * 2 / 3)];

        var fit = CostFit.Of(new PrometheusSource(network, training), beforeBacktest, cancellation);
        var backtest = Backtest.Of(network, fit, training[^1].End);
        fit.Refit(new PrometheusSource(network, network.Steady), afterBacktest);

        LearnedNetwork learned = Described(network, fit, backtest);
        return new NetworkCosts(learned, network.Table.Text(fit.Costs, LearnedText.FailedCheck(learned)));
    }

    /// <summary>Where batches close by age, the counts hardly depend on the costs, so a large network is spared most rounds.</summary>
    private static (int BeforeBacktest, int AfterBacktest) Recounts(ExperimentDefinition network) =>
        network.Batching.Policy == BatchingPolicy.Age && network.Deployment.AllNodes.Count() > SmallNetworkNodesMax ? (1, 0) : (4, 2);

    private static LearnedNetwork Described(MonitoredNetwork network, CostFit fit, Backtest backtest)
    {
        LoadedScenario fitted = network.With(fit.Costs);
        var grid = new CountedGrid(network, fit.Runs);
        var busy = new BusySteps(network.Steady, fitted.Experiment.Batching.Policy);
        string?[] doubts = [busy.Warning, new FinalityModel(grid).Warning(network.Steady)];
        return new LearnedNetwork
        {
            Scenario = fitted.Experiment.Name,
            Software = network.History.Software,
            Costs = [.. fit.Costs.Select(LearnedTable.Judged)],
            Steps = backtest.Steps,
            FittedUntil = backtest.FittedUntil,
            Errors = [.. backtest.Errors],
            Open = [.. OpenQuestions.Of(fit.Costs, network.Steady, network.Grid), .. doubts.OfType<string>()],
            Notes = [.. OpenQuestions.Differences(fitted, grid), .. network.History.Notes],
        };
    }
}
