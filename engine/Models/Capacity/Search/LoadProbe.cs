using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Tests whether a load is sustained. The first run uses the scenario's warm-up and a short window. While the result is not
/// settled or too close to decide, the run is repeated with a window four times as long or a longer warm-up, up to a maximum
/// length.</summary>
/// <param name="Runner">Runs the simulations.</param>
/// <param name="ServiceLevel">The conditions that a load must meet.</param>
public sealed record LoadProbe(IProbeRunner Runner, IReadOnlyList<Threshold> ServiceLevel)
{
    /// <summary>Half of what a measured knee resolves.</summary>
    private const double ShortSlack = 0.015;

    private const double GlanceSlack = 0.05;
    private const double GlanceTransactions = 200;
    private const double TransactionsMax = 100_000;
    private const long WideningFactor = 4;
    private const int LongestWindowRepeats = 1;
    private static readonly Duration WarmupMin = Duration.FromSeconds(2);
    private static readonly Duration UsualWindowMin = Duration.FromSeconds(4);
    private static readonly Duration ShortWindowMax = Duration.FromSeconds(60);
    private static readonly Duration RepeatedPeriodMax = Duration.FromSeconds(15);
    private static readonly Duration LongWindowMin = Duration.FromSeconds(16);
    private static readonly Duration LongWindowMax = Duration.FromSeconds(64);

    /// <summary>Whether runs with a hopeless load may end early. Their figures are then not fit for a report.</summary>
    public bool StopsEarly { get; init; }

    /// <summary>The slack of <see cref="SteadyState.Judge"/>, as a share of the load; 0 if runs must settle.</summary>
    public double Slack { get; init; }

    /// <summary>Receives each run that is sustained; null if nobody needs them.</summary>
    internal Action<SteadyRun>? Sustained { get; init; }

    /// <summary>Whether the probe only ranks candidates. Then the formula alone judges rare and long calls, and the window does not wait
    /// for a checkpoint to meet a peak. That is quick, but may be optimistic.</summary>
    internal bool IsRough { get; init; }

    private Duration? Warmup { get; init; }

    /// <summary>Whether the load is so low that a window need not wait for a checkpoint, a second period or a rare call.</summary>
    private bool IsGlance { get; init; }

    private Duration WindowMin { get; init; } = UsualWindowMin;

    /// <summary>The longest window; null if it follows from the rate.</summary>
    private Duration? WindowMax { get; init; }

    /// <summary>The first window holds this many transactions, if that takes at most a minute.</summary>
    internal double TransactionsMin { get; init; } = 2_000;

    /// <summary>Returns a probe with a short warm-up, which does not wait for a queue to settle.</summary>
    internal static LoadProbe Short(IProbeRunner runner, IReadOnlyList<Threshold> serviceLevel, ShortRuns pace) =>
        new(runner, serviceLevel)
        {
            StopsEarly = true,
            Slack = ShortSlack,
            Warmup = pace.Warmup,
            WindowMin = Duration.Max(UsualWindowMin, pace.WindowMin),
        };

    /// <summary>Returns a probe whose window is long enough for work that comes only now and then, such as a whole checkpoint.</summary>
    internal static LoadProbe Covering(IProbeRunner runner, IReadOnlyList<Threshold> serviceLevel, Duration window) =>
        new(runner, serviceLevel)
        {
            StopsEarly = true,
            Slack = Planning.DesignTrial.Slack,
            Warmup = WarmupMin,
            WindowMin = window,
            WindowMax = window * 2L,
        };

    /// <summary>Returns a probe for loads well below the knee, which runs only long enough to show their finality.</summary>
    internal static LoadProbe Glance(IProbeRunner runner, IReadOnlyList<Threshold> serviceLevel, ShortRuns pace) =>
        new(runner, serviceLevel)
        {
            Slack = GlanceSlack,
            Warmup = pace.Warmup,
            WindowMin = pace.WindowMin,
            TransactionsMin = GlanceTransactions,
            IsGlance = true,
        };

    /// <summary>Tests one rate.</summary>
    /// <param name="scenario">The scenario with the costs to use.</param>
    /// <param name="rate">Offered transactions per second, positive.</param>
    /// <param name="seed">Seed of the run.</param>
    /// <param name="cancellation">Cancels the run.</param>
    public async Task<Probe> AskAsync(ExperimentDefinition scenario, double rate, ulong seed, CancellationToken cancellation)
    {
        Duration window = FirstWindow(scenario, rate);
        // Finality never settles under a load that rises and falls, or behind long calls.
        bool isUneven = LoadPeriods.Of(scenario.Workload) is not null || WindowForLongCalls(scenario, rate) > Duration.Zero;
        double slack = isUneven ? Math.Max(Slack, Planning.DesignTrial.Slack) : Slack;
        var settles = Duration.Max(LongWindowMin, Duration.Min(LongWindowMax, Duration.FromSeconds(TransactionsMax / rate)));
        Duration longest = WindowMax is { } stated ? Duration.Max(stated, window)
            : Duration.Max(Duration.Max(settles, window > ShortWindowMax ? window : window * 4L), scenario.Duration);
        Duration warmup = Warmup ?? Duration.Max(scenario.Warmup, WarmupMin);
        var steady = new SteadyRunner(Runner, StopsEarly ? EarlyEnd.Hopeless : EarlyEnd.Never);
        for (int atLongest = 0; ;)
        {
            window = IsGlance || IsRough ? LoadPeriods.Whole(scenario.Workload, window) : LoadPeriods.WholeCycles(scenario, window);
            SteadyRun run = await steady.RunAsync(scenario, rate, seed, warmup, window, ServiceLevel, cancellation).ConfigureAwait(false);
            SteadyVerdict verdict = HeldUp(run) ?? SteadyState.Judge(run.Experiment, run.Result, slack);
            if (verdict.Outcome == SteadyOutcome.Sustained && !IsGlance && !IsRough
                && RareCalls.HiddenFailure(scenario, run.Result, new Planning.PlanTarget(rate, ServiceLevel)) is { } hidden)
                verdict = new SteadyVerdict(SteadyOutcome.MissesServiceLevel, hidden);
            // A window that is not even twice as long would cost a whole run and tell little more.
            bool over = window * 2L > longest && (verdict.WarmupSeconds is null || ++atLongest > LongestWindowRepeats);
            if ((verdict.Outcome != SteadyOutcome.Unsettled && !verdict.IsDoubtful) || over)
            {
                if (verdict.Outcome == SteadyOutcome.Sustained)
                    Sustained?.Invoke(run);
                Probe answer = Answer(rate, seed, window, run.Result, verdict);
                return answer with { CommittedTps = answer.CommittedTps / WorstStretch.Of(scenario.Workload).Mean };
            }
            if (verdict.WarmupSeconds is { } start)
                warmup = Duration.Max(warmup, Duration.Min(longest, Duration.FromSeconds(Math.Ceiling(start)) - run.Quiet));
            window = Duration.Min(longest, window * WideningFactor);
        }
    }

    private Duration FirstWindow(ExperimentDefinition scenario, double rate)
    {
        var window = Duration.Max(WindowMin, Duration.Min(ShortWindowMax, Duration.FromSeconds(TransactionsMin / rate)));
        if (IsGlance)
            return window;
        if (scenario.Storage is { WritesWholeCheckpoints: true, CheckpointInterval: { } interval })
            window = Duration.Max(window, Duration.Min(ShortWindowMax, interval));
        // A second period shows whether the first has left a backlog.
        if (LoadPeriods.Of(scenario.Workload) is { } period && period <= RepeatedPeriodMax)
            window = Duration.Max(window, period * 2L);
        return Duration.Max(window, WindowForLongCalls(scenario, rate));
    }

    private Duration WindowForLongCalls(ExperimentDefinition scenario, double rate) =>
        IsRough ? Duration.Zero : new Planning.PlanTarget(rate, ServiceLevel).WindowForLongCalls(scenario);

    /// <summary>A window may hold none of the rare calls that break a limit on finality in the long run. A transaction that waits for one
    /// also takes the usual time.</summary>
    private SteadyVerdict? HeldUp(SteadyRun run)
    {
        Workload load = run.Experiment.Workload;
        double unevenness = load.Trace is { } trace ? trace.Average(value => value * value) / Math.Pow(trace.Average(), 2) : 1;
        var calls = LongCalls.Of(run.Experiment, load.PeakRate * unevenness);
        double usual = (run.Result.Finality.P50 ?? 0) / 1e3;
        return new Planning.PlanTarget(load.PeakRate, ServiceLevel).FinalityLimits
            .Where(limit => calls.Wait(limit.Share) > Math.Max(usual, limit.Seconds - usual))
            .Select(limit => new SteadyVerdict(SteadyOutcome.MissesServiceLevel, $"{limit.Expression} fails: {calls.Explain(limit.Share)}"))
            .FirstOrDefault();
    }

    private static Probe Answer(double rate, ulong seed, Duration window, RunResult result, SteadyVerdict verdict) =>
        new(rate, seed, window.Seconds, result.Throughput.CommittedTps, result.Finality, verdict.Outcome == SteadyOutcome.Sustained,
            verdict.Outcome == SteadyOutcome.Unsettled ? $"not steady: {verdict.Reason}" : verdict.Reason)
        {
            Outcome = verdict.Outcome,
            HoldsForSeconds = verdict.HoldsForSeconds,
            TraceHash = result.TraceHash,
            VirtualSeconds = result.Wall.VirtualSeconds ?? 0,
        };
}
