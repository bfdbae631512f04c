using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Measures how long finality stops when the container of the leader dies and stays down.</summary>
internal static class ContainerLoss
{
    private static readonly Duration Before = Duration.FromSeconds(2);
    private static readonly Duration Window = Duration.FromSeconds(10);

    /// <summary>Returns the longest time without finality in milliseconds; infinite when finality did not return, null when there was no
    /// leader.</summary>
    /// <param name="runner">Runs the simulation.</param>
    /// <param name="scenario">The scenario.</param>
    /// <param name="undisturbed">A run with the same rate and seed but no crash. Both runs are identical until the crash, so this one shows
    /// which node leads then.</param>
    /// <param name="rate">Offered transactions per second.</param>
    /// <param name="cancellation">Cancels the run.</param>
    public static async Task<double?> GapAsync(
        IProbeRunner runner, ExperimentDefinition scenario, SteadyRun undisturbed, double rate, CancellationToken cancellation)
    {
        Duration at = undisturbed.Experiment.Warmup + Before;
        LeaderSpan? leading = undisturbed.Result.Leaders.LastOrDefault(l => l.StartMs <= at.Milliseconds);
        if (leading is null)
            return null;
        string container = scenario.Deployment.ContainerOf(leading.Leader).Id;
        ExperimentDefinition experiment =
            SteadyLoad.At(scenario, rate, undisturbed.Result.Seed, undisturbed.Quiet, scenario.Warmup, Window) with
        {
            Faults = [new CrashFault(at, container, null, null, null)],
            Thresholds = [],
        };
        RunResult result = await runner.RunAsync(experiment, cancellation).ConfigureAwait(false);
        double gap = result.Steadiness!.LongestGap;
        return gap >= (Window - Before).Milliseconds ? double.PositiveInfinity : gap;
    }
}
