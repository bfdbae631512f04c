using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>The metrics of a running network as the source of a fit. Only the loads of a grid are simulated, and each step lies between
/// them.</summary>
/// <param name="network">The network.</param>
/// <param name="steps">The steady steps that the fit may see; at least one.</param>
internal sealed class PrometheusSource(MonitoredNetwork network, HistoryStep[] steps) : ICostSource
{
    private readonly BusySteps _busy = new(steps, network.Scenario.Experiment.Batching.Policy);

    /// <inheritdoc/>
    public IEnumerable<CostEstimate> Expected => network.Priors.Cpu.Concat(network.Priors.Memory)
        .Select(prior => CostEstimate.Around(prior.Cost, prior.Expected)).Append(WakeUpDelay.Expected);

    /// <inheritdoc/>
    public int RecountsBeforeDelay => 1;

    /// <summary>The time of a sync, if the metrics have it. Under load it includes waits for a core, which simulations add themselves, so
    /// the faster steps count.</summary>
    public IEnumerable<CostEstimate> Measured
    {
        get
        {
            double[] times = [.. steps.Select(step => step.SyncMs * 1e6).OfType<double>().Where(time => time > 0)];
            return times.Length == 0 ? [] : [new CostEstimate(
                CostKey.DiskSyncLatency, Quantile.Of(times, 0.25), 0.9 * Quantile.Of(times, 0.05), 1.1 * Quantile.Of(times, 0.75), [])];
        }
    }

    /// <inheritdoc/>
    public IReadOnlyList<ExperimentDefinition> Experiments(IReadOnlyList<CostEstimate> costs) =>
        network.Grid.Experiments(network.With(costs).Experiment);

    /// <inheritdoc/>
    public IEnumerable<CostGroup> Observe(IReadOnlyList<CountedRun> runs)
    {
        var grid = new CountedGrid(network, runs);
        return
        [
            new CostGroup.LogNormal(network.Priors.Cpu, new CpuModel(grid).Observations(steps, _busy.Weight)) { SharesSpeed = true },
            new CostGroup.LogNormal(network.Priors.Memory, new MemoryHistory(grid).Observations(steps)),
        ];
    }

    /// <inheritdoc/>
    public FinalityComparison CompareFinality(IReadOnlyList<CountedRun> runs) =>
        new FinalityModel(new CountedGrid(network, runs)).Compare([.. steps.Where(step => !_busy.IsBusy(step))]);

    /// <inheritdoc/>
    public double? FinalityMs(CountedRun run) => FinalityModel.AsTimed(run, network.History);
}
