using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Tries a design at one steady load, undisturbed or through a crash. Either is one simulation, whose window grows until
/// <see cref="SteadyState"/> has no doubt, or until the <see cref="ProbeLength"/> is used up. Rates are offered transactions per second,
/// and above 0.</summary>
/// <param name="Runner">Runs the simulations.</param>
/// <param name="ServiceLevel">The conditions that a load must meet.</param>
public sealed record Trial(IProbeRunner Runner, IReadOnlyList<Threshold> ServiceLevel)
{
    private const int AttemptsMax = 3;

    private static readonly Duration AfterCrashMin = Duration.FromSeconds(5);

    /// <summary>How much it must have seen before an undisturbed load passes.</summary>
    public ProbeCare Care { get; init; } = ProbeCare.Usual;

    /// <summary>Whether a design sustains a rate with a seed.</summary>
    public async Task<Probe> AskAsync(ExperimentDefinition design, double rate, ulong seed, CancellationToken cancellation) =>
        (await RunAsync(design, rate, seed, cancellation).ConfigureAwait(false)).Probe;

    /// <summary>Like <see cref="AskAsync"/>, and also returns the run.</summary>
    internal async Task<(Probe Probe, SteadyRun Run)> RunAsync(
        ExperimentDefinition design, double rate, ulong seed, CancellationToken cancellation)
    {
        ExperimentDefinition aged = RecordLoad.AtJudgedAge(design, rate) with { Seed = seed };
        var length = ProbeLength.Of(aged, new PlanTarget(rate, ServiceLevel), Care);
        SteadyRun run =
            await MeasureAsync(aged, rate, length.Warmup, length.Most, new EarlyEnd(length), cancellation).ConfigureAwait(false);
        RunResult result = run.Result;
        SteadyVerdict verdict = SteadyState.Judge(run.Experiment, result, length);
        // The run repeats the worst stretch of a trace, whereas a rate is the mean of the whole trace.
        double stretch = WorstStretch.Of(design.Workload).Mean;
        var probe = new Probe(rate, seed, run.Experiment.Duration.Seconds, result.Throughput.CommittedTps / stretch, result.Finality,
            verdict.Outcome == SteadyOutcome.Sustained, verdict.Reason)
        {
            Outcome = verdict.Outcome,
            KeptUpTps = verdict.KeptUpTps / stretch,
            HoldsForSeconds = verdict.HoldsForSeconds,
            TraceHash = result.TraceHash,
        };
        // A horizon counts from the scenario's own state.
        Workload young = run.Experiment.Workload with { Accounts = design.Workload.Accounts };
        return (probe, run with { Experiment = run.Experiment with { Workload = young } });
    }

    /// <summary>Runs a design through a crash. Returns the run, and why it does not sustain the rate after the time for recovery; that is
    /// null if it does.</summary>
    internal async Task<(RunResult Result, string? Failure)> ThroughAsync(
        ExperimentDefinition design, double rate, Crash crash, CancellationToken cancellation)
    {
        var target = new PlanTarget(rate, ServiceLevel);
        Duration window = LoadPeriods.WholeCycles(design, Duration.Max(AfterCrashMin, ProbeLength.ForCheckpoints(design, rate)));
        var length = new ProbeLength(DesignTrial.Warmup, window, window, window * ProbeCare.Usual.Patience)
        {
            Period = LoadPeriods.Of(design.Workload),
            Calls = RareCalls.Of(design, target),
        };
        Duration start = crash.Fault.At + (crash.Fault.RestartAfter ?? Duration.Zero) + crash.Recovery;
        Duration afterWarmup = start + length.Most - crash.Quiet - DesignTrial.Warmup;
        ExperimentDefinition experiment = SteadyLoad.AtWorst(design, rate, design.Seed, crash.Quiet, DesignTrial.Warmup, afterWarmup) with
        {
            Warmup = start,
            Duration = length.Most,
            Faults = [crash.Fault],
            Thresholds = target.ServiceLevel,
        };
        RunResult result = await Runner.RunAsync(experiment, new EarlyEnd(length), cancellation).ConfigureAwait(false);
        SteadyVerdict verdict = SteadyState.Judge(experiment, result, length);
        // The run without faults has judged the rare calls. In this short window, one of them could fail any load by chance.
        bool passes = verdict.Outcome == SteadyOutcome.Sustained || (length.Calls is not null && verdict.IsDoubtful);
        return (result, passes ? null : verdict.Reason);
    }

    /// <summary>Runs a rate for its figures, without a verdict. The load starts after the first election. If the first leader comes later
    /// than expected, the run is repeated with a later start.</summary>
    internal async Task<SteadyRun> MeasureAsync(
        ExperimentDefinition design, double rate, Duration warmup, Duration window, EarlyEnd end, CancellationToken cancellation)
    {
        // Every node knows a new leader after a heartbeat interval plus the longest latency.
        Duration announcement = design.Consensus.Heartbeat + design.Network.Links.Select(l => l.Link.Latency.Mean)
            .Append(design.Network.Default.Latency.Mean).Aggregate(Duration.Zero, Duration.Max);
        // This allows two split votes. Simulated time without load costs almost nothing, whereas a second attempt costs a whole run.
        Duration quiet = InSlices((design.Consensus.ElectionTimeoutMax * 3L) + (announcement * 5L));
        for (int attempt = 1; ; attempt++)
        {
            quiet = InSlices(quiet + LoadPeriods.Delay(design.Workload, quiet + warmup));
            ExperimentDefinition experiment =
                SteadyLoad.AtWorst(design, rate, design.Seed, quiet, warmup, window) with { Thresholds = ServiceLevel };
            RunResult result = await Runner.RunAsync(experiment, end, cancellation).ConfigureAwait(false);
            LeaderSpan? first = result.Leaders.MaxBy(span => span.Leader == experiment.Simulation.Leader);
            Duration known = first is null ? Duration.Zero : Duration.FromMilliseconds(first.StartMs) + announcement;
            if (known <= quiet || attempt == AttemptsMax)
                return new SteadyRun(ProbeLength.AsRun(experiment, result), result, quiet);
            quiet = InSlices(known);
        }
    }

    /// <summary>Rounds up to whole slices, so that the slices of a series are aligned with the window.</summary>
    private static Duration InSlices(Duration time) =>
        Duration.FromSeconds(Math.Ceiling((time.Seconds / SteadinessSeries.SliceSeconds) - 1e-6) * SteadinessSeries.SliceSeconds);
}

/// <summary>A run under a steady load.</summary>
/// <param name="Experiment">The experiment, with the window that the run had.</param>
/// <param name="Result">The measurements.</param>
/// <param name="Quiet">Time without load at the start.</param>
internal sealed record SteadyRun(ExperimentDefinition Experiment, RunResult Result, Duration Quiet);

/// <summary>The crash in a trial.</summary>
/// <param name="Quiet">Time without load at the start, which covers the first election.</param>
/// <param name="Fault">What crashes, at least <see cref="DesignTrial.Warmup"/> after that time.</param>
/// <param name="Recovery">The time from the crash, or from the restart if there is one, to the window.</param>
internal sealed record Crash(Duration Quiet, CrashFault Fault, Duration Recovery);
