using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>Decides whether a run sustains its load. It is a pure function of the run's figures and the design's ceilings, and also judges
/// a run that still goes on. Only the window counts, because what happens before the first leader says nothing about capacity.
/// <para>A load is sustained if it passes every check below. A check also says whether a longer window could change its answer. With
/// <see cref="RareCalls"/>, a load that is close to a limit is undecided.</para>
/// </summary>
public sealed partial class SteadyState
{
    /// <summary>Refusals and late transactions come in clusters. So their share is doubtful within this factor of its limit.</summary>
    private const double ShareDoubt = 3;

    // With rare calls, the standard deviations from its limit at which a share passes, fails, and leaves no doubt that it fails. A pass
    // needs more of them than a failure, because an optimistic figure does more harm.
    private const double ExcessToPass = -2;
    private const double ExcessToFail = 1;
    private const double ExcessCertain = 3;

    /// <summary>A backlog must grow by this share of the load to count.</summary>
    private const double GrowthMin = 0.005;

    /// <summary>A load passes once its backlog is known to grow by less than this share of it. A probe that may be shorter than
    /// <see cref="SureSeconds"/> accepts as much more.</summary>
    private const double GrowthUnseen = 0.015;

    /// <summary>A window of this many seconds spans several checkpoints, so that their rise and fall cannot pass for a trend.</summary>
    private const double SureSeconds = 4;

    /// <summary>A guess: a backlog also rises by the load of this many seconds when its batches grow, or a checkpoint is written.</summary>
    private const double HiccupSeconds = 0.025;

    // The seconds per second that a node must lose to fail a load, and to leave no doubt about that.
    private const double LagMin = 0.002;
    private const double LagCertain = 0.05;

    private static readonly SteadyVerdict Passes = new(SteadyOutcome.Sustained, "");
    private static readonly SteadyVerdict MayPass = Passes with { IsDoubtful = true };

    private readonly ExperimentDefinition _experiment;
    private readonly RunResult _result;
    private readonly SteadinessSeries _series;
    private readonly Duration? _period;
    private readonly RareCalls? _calls;
    private readonly int _from;
    private readonly bool _isProbe;

    // The shortest window in which a load can pass.
    private readonly double _leastSeconds;

    // The window that a run needs to show its peaks together with checkpoints; null for a probe, whose length already covers it.
    private readonly Duration? _cycle;

    private SteadyState(ExperimentDefinition experiment, RunResult result, ProbeLength? length)
    {
        _series = result.Steadiness ?? throw new ArgumentException("The result has no steadiness series.", nameof(result));
        (_experiment, _result) = (ProbeLength.AsRun(experiment, result), result);
        _period = length is null ? LoadPeriods.Of(experiment.Workload with { Trace = null }) : length.Period;
        _calls = length is null ? RareCalls.Of(experiment, new PlanTarget(Stated, experiment.Thresholds)) : length.Calls;
        (_from, _isProbe) = (_series.SamplesBefore(experiment.Warmup), length is not null);
        _leastSeconds = (length?.Least ?? experiment.Duration).Seconds;
        if (length is null && _period is { } period && Stated > 0 && ProbeLength.ToMeetCheckpoints(experiment, Stated) > 0)
            _cycle = LoadPeriods.Cycle(experiment, period);
    }

    private double Seconds => _experiment.Duration.Seconds;

    /// <summary>The share of the shortest window that the run has covered; at most 1.</summary>
    private double Covered => Math.Min(1, Seconds / _leastSeconds);

    private double Offered => _result.Throughput.OfferedTps;

    /// <summary>The load without the chance of its arrivals, transactions per second.</summary>
    private double Stated => SteadyPace.Of(_experiment, _result).Tps;

    /// <summary>Judges a run with a steady load.</summary>
    /// <param name="experiment">The experiment. Its thresholds are the service level.</param>
    /// <param name="result">The measurements with evaluated thresholds; partial if the run was stopped, or still goes on.</param>
    /// <param name="length">The length of the probe; null for a run that needs its whole window.</param>
    /// <exception cref="ArgumentException">The result has no steadiness series.</exception>
    public static SteadyVerdict Judge(ExperimentDefinition experiment, RunResult result, ProbeLength? length = null)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        ArgumentNullException.ThrowIfNull(result);
        var run = new SteadyState(experiment, result, length);
        if (run.Offered * run.Seconds < 1)
            return new SteadyVerdict(SteadyOutcome.Unsettled, "no transaction was due in the window") { IsDoubtful = true };
        // Causes come before their effects, because the first failure gives the reason.
        SteadyVerdict[] checks =
            [run.Ends(), run.Refusals(), run.Backlog(), run.Queries(), .. run.ServiceLevel(), .. run.SlowGrowth(), run.EnoughSeen()];
        SteadyVerdict[] failures = [.. checks.Where(check => check.Outcome != SteadyOutcome.Sustained)
            .OrderBy(check => check.Outcome == SteadyOutcome.Undecided)];
        return run.WithCeilings(failures is [var first, ..] ? first with { IsDoubtful = failures.All(failure => failure.IsDoubtful) }
            : Passes with { IsDoubtful = checks.Any(check => check.IsDoubtful) });
    }

    private static SteadyVerdict Ended(double seconds, string cause) =>
        new(SteadyOutcome.Filling, $"holds for {NumberFormat.Span(seconds)}: {cause}") { HoldsForSeconds = seconds };

    /// <summary>No disk has filled up, and no container was killed.</summary>
    private SteadyVerdict Ends()
    {
        if (_result.FullDisks is [var full, ..])
            return Ended(full.Seconds, $"the disk of {full.Owner} is full");
        return _result.Containers.FirstOrDefault(container => container.MemoryKills > 0) is { } killed
            ? new SteadyVerdict(SteadyOutcome.Overloaded, $"{killed.Id} ran out of memory") : Passes;
    }

    /// <summary>At least 99.9 % of the transactions become final.</summary>
    private SteadyVerdict Refusals()
    {
        double final = (_result.Finality.Count + UnderWay(_result.Finality)) / (Offered * Seconds);
        return Within(1 - final, LoadShares.RefusedMax,
            Overloaded(Invariant($"{final * 100:0.0#} % of the submitted transactions became final")));
    }

    /// <summary>The transactions in flight do not become more.</summary>
    private SteadyVerdict Backlog()
    {
        var trend = BacklogTrend.AtLows(_series.InFlight, _from, _series.StepSeconds, _period);
        // A network that is always busy queues the transactions that chance has added to the load.
        double luck = Math.Clamp(Offered - Stated, 0, 2 * Math.Sqrt(Offered / Seconds));
        (double low, double growth, double high) = (trend.Low - luck, trend.Slope - luck, trend.High - luck);
        string reason = Invariant($"the backlog grows by {trend.Slope:0} transactions per second");
        if (low > 0 && growth > GrowthMin * Offered)
            return Overloaded(reason) with { IsDoubtful = low < growth / 2 || growth * Seconds < RiseByChance() };
        double unseen = GrowthUnseen * Math.Max(1, SureSeconds / _leastSeconds) * Offered;
        if (growth > unseen)
            return new SteadyVerdict(SteadyOutcome.Unsettled, $"not steady: {reason}") { IsDoubtful = true };
        return high > unseen ? MayPass : Passes;
    }

    /// <summary>With random arrivals, the number of transactions in flight has a Poisson distribution. Returns two standard deviations of
    /// the difference between two such numbers, plus a batch and a hiccup.</summary>
    private double RiseByChance() => (2 * Math.Sqrt(2 * _series.InFlight.Skip(_from).Average()))
        + (Offered * (_experiment.Batching.MaxDelay.Seconds + HiccupSeconds));

    /// <summary>At least 99.9 % of the queries are answered, as fast as they come.</summary>
    private SteadyVerdict Queries()
    {
        if (_result.Queries is not { Due: > 0 } queries)
            return Passes;
        double answered = (double)(queries.Latency.Count + UnderWay(queries.Latency)) / queries.Due;
        double keptUp = Offered * Math.Min(1, queries.AnsweredPerSecond / queries.OfferedPerSecond);
        SteadyVerdict failure = Overloaded(Invariant($"{answered * 100:0.0#} % of the queries were answered")) with { KeptUpTps = keptUp };
        if (1 - answered > LoadShares.RefusedMax || queries.Reaches(LoadShares.CarriedByPlan))
            return Within(1 - answered, LoadShares.RefusedMax, failure);
        return failure with
        {
            Reason = Invariant($"the backlog of queries grows by {queries.OfferedPerSecond - queries.AnsweredPerSecond:0} per second"),
            IsDoubtful = Covered < 1 || queries.Reaches(LoadShares.Carried),
        };
    }

    /// <summary>Every condition holds. A limit on a percentile allows a share of late transactions, which a part of the window can
    /// already use up.</summary>
    private IEnumerable<SteadyVerdict> ServiceLevel()
    {
        foreach (ThresholdOutcome outcome in _result.Thresholds)
        {
            Threshold? condition = _experiment.Thresholds.FirstOrDefault(threshold => threshold.Expression == outcome.Expression);
            var failure = new SteadyVerdict(SteadyOutcome.MissesServiceLevel, $"{outcome.Expression} fails: {Actual(condition, outcome)}");
            bool fails = outcome is { Passed: false, Undecided: false };
            if (condition?.LimitedFinality is { } name && Distribution.PercentileOf(name) is { } percentile)
            {
                SteadyVerdict byShare = Within(LateShare(condition.Limit), 1 - (percentile / 100), failure);
                // The percentiles of a partial result rank all transactions that are under way as the slowest.
                yield return _result.Partial || _calls is not null ? byShare
                    : (fails ? failure : Passes) with { IsDoubtful = byShare.IsDoubtful };
            }
            else
            {
                yield return fails ? failure with { IsDoubtful = Covered < 1 } : Passes;
            }
        }
    }

    private static string Actual(Threshold? condition, ThresholdOutcome outcome)
    {
        string unit = (condition is null ? null : MetricTable.Find(condition.Metric)?.Metric.Unit) switch
        {
            MetricUnit.Milliseconds => " ms",
            MetricUnit.Bytes => " bytes",
            MetricUnit.BytesPerSecond => " bytes per second",
            MetricUnit.Rate => " per second",
            _ => "",
        };
        return outcome.Actual is { } actual ? Invariant($"{actual:0.###}{unit}") : "nothing was measured";
    }

    /// <summary>The share of the transactions that took longer than a limit, without those that are under way.</summary>
    private double LateShare(double limitMs)
    {
        double underWay = UnderWay(_result.Finality) / Math.Max(1.0, _result.Finality.Count + _result.Finality.Unfinished);
        return Math.Max(0, SlowShare.Of(_result.FinalityCurve, limitMs) - underWay);
    }

    /// <summary>No node falls behind, and neither memory nor unmerged state fills up. This check also keeps a load from passing
    /// before the shortest window is over.</summary>
    private IEnumerable<SteadyVerdict> SlowGrowth()
    {
        // A node that was down may need a snapshot without being slow.
        bool restarts = _experiment.Faults.Any(fault => fault is CrashFault { RestartAfter: not null });
        if (!restarts && _series.Lags.FirstOrDefault(lag => lag.Restored is not null) is { } restored)
            yield return Ended(restored.RestoredAtSeconds, $"{restored.Restored} falls out of the retained log");
        if (Covered < 1)
        {
            yield return MayPass;
            yield break;
        }
        foreach (LagTrend lag in LagTrend.Of(_experiment, _result).Where(lag => lag.Share > LagMin).OrderByDescending(lag => lag.Share))
            yield return lag.IsSignificant ? Lagging(lag) : Passes with { IsDoubtful = lag.Share > GrowthUnseen };
        // A lag that every burst builds up has no trend.
        bool isStale = _result.Nodes.Any(node => node.LagMs.P95 > 1_000 * LongCalls.StaleSeconds * _result.Slowdown);
        if (isStale && _result.Warnings.Any(warning => warning.Code == Warning.NodesBehind))
            yield return new SteadyVerdict(SteadyOutcome.MissesServiceLevel, "business or slim nodes lag far behind the leader");
        yield return FillTrend.First(_series.Fills, _from, _series.StepSeconds) is { } fills ? Filling(fills)
            : Passes with { IsDoubtful = FillTrend.MayBeGrowing(_series.Fills, _from) };
    }

    /// <summary>The window has a whole cycle of the load, and enough rare calls.</summary>
    private SteadyVerdict EnoughSeen() =>
        _experiment.Duration < _period ? Undecided("the measurement is shorter than one period of the bursts")
        : _cycle is { Seconds: var cycle } && Seconds < cycle
            ? Undecided($"the measurement needs {NumberFormat.Span(cycle)} to show checkpoints that meet a burst")
        : _calls is { } calls && Seconds < calls.SecondsToPass ? Undecided(calls) : Passes;

    private SteadyVerdict Undecided(RareCalls calls) =>
        Undecided($"calls of the kind `{calls.Kind}` are too rare to show in {NumberFormat.Span(Seconds)} that the limits hold");

    private static SteadyVerdict Undecided(string reason) => new(SteadyOutcome.Undecided, reason) { IsDoubtful = true };

    private SteadyVerdict Lagging(LagTrend lag) =>
        new(SteadyOutcome.Filling, $"{lag.Node} does not keep up: it loses {NumberFormat.Milliseconds(lag.Share * 1e3)} per second")
        {
            IsDoubtful = Seconds < SureSeconds || !lag.IsClear || lag.Share < LagCertain,
            HoldsForSeconds = double.IsFinite(lag.SecondsToFallOut) ? lag.SecondsToFallOut : null,
            KeptUpTps = Offered * Math.Max(0, 1 - lag.Share),
        };

    private SteadyVerdict Filling(FillTrend fills) => new(SteadyOutcome.Filling,
        Invariant($"holds for {fills.SecondsToFull:0} s: {fills.Series.Quantity} on {fills.Series.Where} grows by ")
        + Invariant($"{fills.BytesPerSecond / 1e6:0.###} MB/s and has room for {fills.Series.Room / 1e6:0.#} MB"))
    {
        IsDoubtful = Seconds < SureSeconds || fills.IsDoubtful,
        HoldsForSeconds = fills.SecondsToFull,
    };

    /// <summary>A store that receives more than it can merge fails the load, even if its buffers hide that for minutes. Other ceilings
    /// are estimates of what a run shows, so a load above one only has to pass for longer. Real processes have the costs of their
    /// machine, which the ceilings do not know.</summary>
    private SteadyVerdict WithCeilings(SteadyVerdict shown)
    {
        bool hasCeilings = _result.Mode != "live" && _experiment.Workload.Closed is null && Stated > 0;
        ExceededCeiling? exceeded = hasCeilings ? ExceededCeiling.At(_experiment, Stated) : null;
        if (exceeded is not { SecondsToStall: { } seconds, Ceiling.Tps: var merged })
            return exceeded is not null && shown.Outcome == SteadyOutcome.Sustained ? MayPass : shown;
        SteadyVerdict stalls = Ended(seconds, Invariant($"the state store merges the changes of only {merged:0} transactions per second"));
        // The growth that a run has shown tells better than the ceiling how long the load holds.
        SteadyVerdict failure = shown switch
        {
            { Outcome: SteadyOutcome.Overloaded, IsDoubtful: false } => shown with { Reason = stalls.Reason },
            { Outcome: SteadyOutcome.Filling } => shown with { IsDoubtful = false },
            _ => stalls with { IsDoubtful = shown.IsDoubtful },
        };
        return failure with { KeptUpTps = Math.Min(merged, shown.KeptUpTps ?? merged) };
    }

    /// <summary>Judges a share of bad answers against the share that is allowed.</summary>
    private SteadyVerdict Within(double share, double allowed, SteadyVerdict failure)
    {
        if (_calls is not { } calls || share <= 0)
        {
            return share > allowed ? failure with { IsDoubtful = share * Covered <= ShareDoubt * allowed }
                : Passes with { IsDoubtful = share * ShareDoubt > allowed };
        }
        double excess = calls.Excess(share, allowed, Seconds);
        // The throughput between two clusters says nothing about the load that would pass.
        double? keptUp = failure.KeptUpTps < LoadShares.CarriedBriefly * Offered ? failure.KeptUpTps : null;
        bool mayEnd = _isProbe && Seconds >= calls.SecondsToPass;
        if (excess >= ExcessToFail)
            return failure with { IsDoubtful = excess < ExcessCertain && !mayEnd, KeptUpTps = keptUp };
        // A probe gives up early if its share is so close to the limit that even the longest window would leave it undecided.
        bool staysUndecided = calls.Excess(share, allowed, calls.SecondsToGiveUp) is > ExcessToPass and < ExcessToFail;
        return excess > ExcessToPass ? Undecided(calls) with { IsDoubtful = !(mayEnd && staysUndecided) } : Passes;
    }

    /// <summary>What has no answer in a partial result may still get one.</summary>
    private long UnderWay(Distribution answers) => _result.Partial ? answers.Unfinished : 0;

    /// <summary>The throughput is a slope, which depends less than a count on where the window ends between two commits.</summary>
    private SteadyVerdict Overloaded(string reason)
    {
        double[] final = [.. _series.Final.Skip(_from - 1).Select(count => (double)count)];
        bool isEven = _period is null && final.Length > 2;
        double keptUp = isEven ? BacklogTrend.Of(final, _series.StepSeconds).Slope : _result.Throughput.CommittedTps;
        return new SteadyVerdict(SteadyOutcome.Overloaded, reason) { KeptUpTps = keptUp };
    }
}
