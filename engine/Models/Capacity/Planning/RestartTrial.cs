using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Finds a load at which a design recovers from the restart of its leader. Close to the knee, commits go on, but nothing is left
/// for working off the backlog, so nodes can stay behind for good.</summary>
/// <param name="runner">Runs the simulations.</param>
/// <param name="serviceLevel">The conditions that must hold again after the recovery.</param>
public sealed class RestartTrial(IProbeRunner runner, IReadOnlyList<Threshold> serviceLevel)
{
    private static readonly double[] Shares = [1, 0.9, 0.75, 0.5];
    private static readonly Duration Outage = Duration.FromSeconds(3);
    private static readonly Duration Recovery = Duration.FromSeconds(20);

    /// <summary>The condition under which all nodes count as caught up.</summary>
    public static Threshold CaughtUp { get; } = new("node.lagMs.p95.max < 1s", "node.lagMs.p95.max", "<", 1_000);

    /// <summary>The first of 100, 90, 75 and 50 % of a load that recovers, transactions per second; 0 if none does.</summary>
    /// <param name="design">The design.</param>
    /// <param name="tps">A load that it sustains without faults; above 0.</param>
    /// <param name="cancellation">Cancels the simulations.</param>
    /// <exception cref="OperationCanceledException">The simulations were cancelled.</exception>
    public async Task<double> LoadAsync(ExperimentDefinition design, double tps, CancellationToken cancellation)
    {
        foreach (double share in Shares)
        {
            double rate = share < 1 ? SettingsJudge.RoundedDown(share * tps) : tps;
            RunResult result = await runner.RunAsync(WithRestart(design, rate), cancellation).ConfigureAwait(false);
            if (result.Thresholds.All(threshold => threshold.Passed))
                return rate;
        }
        return 0;
    }

    private ExperimentDefinition WithRestart(ExperimentDefinition design, double tps)
    {
        Duration quiet = SteadyRunner.FirstElection(design), crash = quiet + DesignTrial.Warmup;
        Duration window = LoadProbe.WholePeriods(design, DesignTrial.FirstWindow(design, tps));
        Duration unjudged = DesignTrial.Warmup + Outage + Recovery;
        ExperimentDefinition steady = SteadyLoad.AtPeak(design, tps, design.Seed, quiet, DesignTrial.Warmup, Outage + Recovery + window);
        return steady with
        {
            Warmup = quiet + unjudged,
            Duration = window,
            Faults = [new CrashFault(crash, "leader", Outage, null, null)],
            Thresholds = new PlanTarget(steady.Workload.PeakRate, [.. serviceLevel.Where(IsOfWindow), CaughtUp]).Thresholds(window),
        };
    }

    /// <summary>Counts, such as those of elections and rejections, include the outage itself.</summary>
    private static bool IsOfWindow(Threshold condition) =>
        condition.Metric.Contains("finality", StringComparison.Ordinal) || condition.Metric.Contains("latency", StringComparison.Ordinal);
}
