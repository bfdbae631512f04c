using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Measures how long finality stops when the container of the leader dies and stays down.</summary>
internal static class ContainerLoss
{
    private static readonly Duration Before = Duration.FromSeconds(2);
    private static readonly Duration After = Duration.FromSeconds(8);

    /// <summary>Returns the longest time without finality in milliseconds; infinite when finality did not return, null when there was no
    /// leader.</summary>
    /// <param name="runner">Runs the simulation.</param>
    /// <param name="scenario">The scenario.</param>
    /// <param name="undisturbed">A run with the same rate and seed but no crash. Both runs are identical until the crash, so this one shows
    /// which node leads then.</param>
    /// <param name="rate">Offered transactions per second.</param>
    /// <param name="end">When the run may end early. If it may, the container also dies as soon as the warm-up is over.</param>
    /// <param name="cancellation">Cancels the run.</param>
    public static async Task<double?> GapAsync(
        IProbeRunner runner, ExperimentDefinition scenario, SteadyRun undisturbed, double rate, EarlyEnd end,
        CancellationToken cancellation)
    {
        Duration before = end == EarlyEnd.Never ? Before : Duration.Zero;
        Duration warmup = undisturbed.Experiment.Warmup - undisturbed.Quiet;
        Duration at = undisturbed.Experiment.Warmup + before;
        LeaderSpan? leading = undisturbed.Result.Leaders.LastOrDefault(l => l.StartMs <= at.Milliseconds);
        if (leading is null)
            return null;
        string container = scenario.Deployment.ContainerOf(leading.Leader).Id;
        ExperimentDefinition experiment =
            SteadyLoad.AtWorst(scenario, rate, undisturbed.Result.Seed, undisturbed.Quiet, warmup, before + After) with
        {
            Faults = [new CrashFault(at, container, null, null, null)],
            Thresholds = [],
        };
        RunResult result = await runner.RunAsync(experiment, end, cancellation).ConfigureAwait(false);
        double gap = result.Steadiness!.LongestGap;
        return gap >= After.Milliseconds ? double.PositiveInfinity : gap;
    }
}
