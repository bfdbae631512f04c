using Aurigraph.Measurement;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Testbed.Workers;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Predicts measurements with a simulated run of a scenario.</summary>
public sealed class ScenarioPrediction(LoadedScenario scenario, IProgressDisplay? display) : IPrediction
{
    /// <inheritdoc/>
    public string Key => $"{scenario.File}\n{string.Join('\n', scenario.Overrides)}";

    /// <inheritdoc/>
    public async Task<Func<string, double?>> RunAsync(IJobRunner runner, CancellationToken cancellation)
    {
        string replay = ReplayCommand.For(scenario.File, scenario.Experiment.Seed, scenario.Overrides);
        RunResult result;
        try
        {
            result = await runner.RunAsync(new SimulationJob(scenario.Experiment), cancellation).ConfigureAwait(false);
        }
        catch (Exception problem) when (problem is not (OperationCanceledException or ClusterException or IOException))
        {
            display?.Alert($"The simulation failed; replay: {replay}");
            throw;
        }
        if (result.Safety.Violations.Count > 0)
            throw new PredictionException($"{scenario.File} violated safety ({result.Safety.Violations[0]}); replay: {replay}")
                { IsUnsafe = true };
        return metric => MetricReading.Of(result, metric);
    }
}
