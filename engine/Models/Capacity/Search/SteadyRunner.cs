using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Runs steady loads that start after the first election. If the first leader comes later than expected, the run is repeated with
/// a later start of the load.</summary>
/// <param name="runner">Runs the experiments.</param>
/// <param name="end">When a run may end early; null for never.</param>
internal sealed class SteadyRunner(IProbeRunner runner, EarlyEnd? end = null)
{
    private const int AttemptsMax = 3;

    /// <summary>Runs a scenario under a steady load.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="rate">Offered transactions per second.</param>
    /// <param name="seed">Seed of the run.</param>
    /// <param name="warmup">Time under load before the window; not evaluated.</param>
    /// <param name="window">Length of the evaluated window.</param>
    /// <param name="conditions">Thresholds to evaluate.</param>
    /// <param name="cancellation">Cancels the run.</param>
    public async Task<SteadyRun> RunAsync(
        ExperimentDefinition scenario, double rate, ulong seed, Duration warmup, Duration window, IReadOnlyList<Threshold> conditions,
        CancellationToken cancellation)
    {
        Duration quiet = FirstElection(scenario);
        for (int attempt = 1; ; attempt++)
        {
            quiet = Ceiling(quiet + LoadPeriods.Delay(scenario.Workload, quiet + warmup));
            ExperimentDefinition experiment =
                SteadyLoad.AtWorst(scenario, rate, seed, quiet, warmup, window) with { Thresholds = conditions };
            RunResult result = await runner.RunAsync(experiment, end ?? EarlyEnd.Never, cancellation).ConfigureAwait(false);
            LeaderSpan? first = result.Leaders.MaxBy(span => span.Leader == experiment.Simulation.Leader);
            Duration known = first is null ? Duration.Zero : Duration.FromMilliseconds(first.StartMs) + LeaderAnnouncementTime(scenario);
            if (known <= quiet || attempt == AttemptsMax)
                return new SteadyRun(ProbeLength.AsRun(experiment, result), result, quiet);
            quiet = Ceiling(known);
        }
    }

    /// <summary>Enough time for a first election even with two split votes. Simulated time without load costs almost nothing, whereas a
    /// second attempt costs a whole run.</summary>
    public static Duration FirstElection(ExperimentDefinition scenario) =>
        Ceiling((scenario.Consensus.ElectionTimeoutMax * 3L) + (LeaderAnnouncementTime(scenario) * 5L));

    /// <summary>Time until every node knows a new leader: a heartbeat interval plus the longest latency.</summary>
    private static Duration LeaderAnnouncementTime(ExperimentDefinition scenario) =>
        scenario.Consensus.Heartbeat + scenario.Network.Links.Select(l => l.Link.Latency.Mean)
        .Append(scenario.Network.Default.Latency.Mean).Aggregate(Duration.Zero, Duration.Max);

    /// <summary>Rounds up to whole slices, so that the slices of a series are aligned with the window.</summary>
    private static Duration Ceiling(Duration time) =>
        Duration.FromSeconds(Math.Ceiling((time.Seconds / SteadinessSeries.SliceSeconds) - 1e-6) * SteadinessSeries.SliceSeconds);
}

/// <summary>A run under a steady load.</summary>
/// <param name="Experiment">The experiment, with the window that the run had.</param>
/// <param name="Result">The measurements.</param>
/// <param name="Quiet">Time without load at the start.</param>
internal sealed record SteadyRun(ExperimentDefinition Experiment, RunResult Result, Duration Quiet);
