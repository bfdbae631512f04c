using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Tests whether a design sustains a load again after a crash. The window begins when the time for recovery is over, and
/// <see cref="SteadyState"/> judges it like the window of a <see cref="LoadProbe"/>.</summary>
/// <param name="Runner">Runs the simulations.</param>
/// <param name="Design">The design.</param>
/// <param name="Quiet">Time without load at the start, which covers the first election.</param>
internal sealed record FaultProbe(IProbeRunner Runner, ExperimentDefinition Design, Duration Quiet)
{
    private static readonly Duration WindowMin = Duration.FromSeconds(5);

    /// <summary>Time under load before the crash; at least <see cref="DesignTrial.Warmup"/>.</summary>
    public Duration Loaded { get; init; } = DesignTrial.Warmup;

    /// <summary>The instant of the crash.</summary>
    public Duration At => Quiet + Loaded;

    /// <summary>Runs the design through a crash.</summary>
    /// <param name="target">The load, and the conditions that must hold after the recovery.</param>
    /// <param name="seed">Seed of the run.</param>
    /// <param name="victim">What crashes.</param>
    /// <param name="outage">When it restarts; null for never.</param>
    /// <param name="recovery">The time from the crash, or from the restart, to the window.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <returns>The run, and why it does not sustain the load; that is null if it does.</returns>
    public async Task<(RunResult Result, string? Failure)> RunAsync(
        PlanTarget target, ulong seed, string victim, Duration? outage, Duration recovery, CancellationToken cancellation)
    {
        Duration window = LoadPeriods.WholeCycles(Design, Duration.Max(WindowMin, ProbeLength.ForCheckpoints(Design, target.Tps)));
        var length = new ProbeLength(DesignTrial.Warmup, window, window, window * ProbeCare.Usual.Patience)
        {
            Period = LoadPeriods.Of(Design.Workload),
            Calls = RareCalls.Of(Design, target),
        };
        Duration start = At + (outage ?? Duration.Zero) + recovery, afterWarmup = start + length.Most - Quiet - DesignTrial.Warmup;
        ExperimentDefinition experiment = SteadyLoad.AtWorst(Design, target.Tps, seed, Quiet, DesignTrial.Warmup, afterWarmup) with
        {
            Warmup = start,
            Duration = length.Most,
            Faults = [new CrashFault(At, victim, outage, null, null)],
            Thresholds = target.ServiceLevel,
        };
        RunResult result = await Runner.RunAsync(experiment, new EarlyEnd(length), cancellation).ConfigureAwait(false);
        SteadyVerdict verdict = SteadyState.Judge(experiment, result, length);
        // The run without faults has judged the rare calls. In this short window, one of them could fail any load by chance.
        bool passes = verdict.Outcome == SteadyOutcome.Sustained || (length.Calls is not null && verdict.IsDoubtful);
        return (result, passes ? null : verdict.Reason);
    }
}
