using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>Decides whether a run sustained its load. Only transactions that were due in the window count, because refusals and a backlog
/// before the first leader say nothing about capacity. A load is sustained if:
/// <para>1. At least 99.9 % of the transactions due in the window became final. Refusals come in clusters, so a share near 99.9 % is
/// checked again in a longer window.</para>
/// <para>2. Neither the backlog nor anything else with a limit grows, with 95 % confidence. Growth of the backlog below 0.1 % of the load
/// is covered by the first condition. Growth below 0.5 % is checked again in a longer window, because one in twenty steady runs seems to
/// grow. So is growth that random arrivals explain.</para>
/// <para>3. Every condition of the service level holds.</para>
/// <para>4. The warm-up phase ends before the window.</para>
/// <para>5. The 95th percentiles of finality in both halves of the window differ by at most 10 %, or by at most a twentieth of the lowest
/// finality limit.</para>
/// <para>6. Every node keeps up: none needed a snapshot or found its disk full, and none loses more than 2 ms per second with 95 %
/// confidence. A loss below 50 ms per second, or a larger one that may be chance, is checked again in a longer window.</para>
/// <para>7. At least 99.9 % of the queries were answered, and their backlog grows by less than 1 % of their rate.</para></summary>
public static class SteadyState
{
    /// <summary>If a smaller share of the transactions becomes final, no longer window is tried.</summary>
    internal const double FinalShareInsufficient = 0.995;

    private const double FinalShareMin = 1 - LoadShares.RefusedMax;
    private const double FinalShareSufficient = 0.9998;
    private const double GrowthMin = 0.001;
    private const double GrowthCertain = 0.005;
    private const double LagGrowthMin = 0.002;
    private const double LagGrowthSuspect = 0.01;
    private const double LagGrowthCertain = 0.05;
    private const double HalvesTolerance = 0.1;
    private const double HistogramError = 0.2;
    private const double ShareOfLimit = 0.05;

    /// <summary>Evaluates a run with a steady load.</summary>
    /// <param name="experiment">The experiment. Its thresholds are the service level.</param>
    /// <param name="result">The measurements, with evaluated thresholds; partial if <see cref="HopelessLoad"/> ended the run.</param>
    /// <param name="slack">For rough searches: a run need not have settled if it meets all other conditions and its backlog grows by less
    /// than this share of the load. 0 if it must have settled.</param>
    public static SteadyVerdict Judge(ExperimentDefinition experiment, RunResult result, double slack = 0)
    {
        if (result.Partial)
            return new SteadyVerdict(SteadyOutcome.Overloaded, "so many transactions were refused or late that the run was stopped");
        SteadinessSeries series = result.Steadiness ?? throw new ArgumentException("The result has no steadiness series.", nameof(result));
        if (result.FullDisks is [var full, ..])
            return Ended(full.Seconds, $"the disk of {full.Owner} is full");
        double offered = result.Throughput.OfferedTps;
        double due = offered * experiment.Duration.Seconds;
        if (due < 1)
            return new SteadyVerdict(SteadyOutcome.Unsettled, "no transaction was due in the window");
        double final = result.Finality.Count / due;
        string share = Text($"{final * 100:0.0#} % of the submitted transactions became final");
        if (final < FinalShareInsufficient)
            return new SteadyVerdict(SteadyOutcome.Overloaded, share);
        int from = series.SamplesBefore(experiment.Warmup);
        var trend = BacklogTrend.Of([.. series.InFlight.Skip(from).Select(n => (double)n)], series.StepSeconds);
        bool grows = trend.Low > 0 && trend.Slope > GrowthMin * offered;
        string growth = Text($"the backlog grows by {trend.Slope:0} transactions per second");
        if (grows && trend.Slope > GrowthCertain * offered)
        {
            bool mayBeChance = trend.Slope * experiment.Duration.Seconds < GrowthByChance(series, from);
            return new SteadyVerdict(SteadyOutcome.Overloaded, growth) { IsTrendOfBacklog = true, IsDoubtful = mayBeChance };
        }
        if (Unanswered(result.Queries) is { } unanswered)
            return unanswered;
        if (result.Thresholds.FirstOrDefault(t => t is { Passed: false, Undecided: false }) is { } missed)
            return new SteadyVerdict(SteadyOutcome.MissesServiceLevel, $"{missed.Expression} fails: "
                + (missed.Actual is { } actual ? Text($"{actual:0.###}{UnitOf(experiment, missed)}") : "nothing was measured"));
        if (final < FinalShareMin)
            return new SteadyVerdict(SteadyOutcome.Overloaded, share) { IsDoubtful = true };
        if (series.Lags.FirstOrDefault(l => l.Restored is not null) is { } restored)
            return Ended(restored.RestoredAtSeconds, $"{restored.Restored} falls out of the retained log");
        IReadOnlyList<LagTrend> lags = LagTrend.Of(experiment, result);
        if (lags.Where(l => l.IsSignificant && l.Share > Math.Max(LagGrowthMin, slack)).MaxBy(l => l.Share) is { } lag)
            return Lagging(lag);
        if (FillTrend.First(series.Fills, from, series.StepSeconds) is { } fills)
            return Filling(fills);
        SteadyVerdict verdict = grows ? new SteadyVerdict(SteadyOutcome.Unsettled, growth) : Settled(series, from, Tolerance(experiment));
        if (slack > 0 && (trend.Slope < slack * offered || (grows && HasLevelFinality(series, from))))
            verdict = new SteadyVerdict(SteadyOutcome.Sustained, "");
        bool isDoubtful = final < FinalShareSufficient || FillTrend.MayBeGrowing(series.Fills, from)
            || lags.Any(l => l.Share > Math.Max(LagGrowthSuspect, slack));
        return verdict.Outcome == SteadyOutcome.Sustained ? verdict with { IsDoubtful = isDoubtful }
            : verdict with { IsTrendOfBacklog = trend.Slope > 0 };
    }

    /// <summary>With random arrivals, the number of transactions in flight has a Poisson distribution. Returns two standard deviations of
    /// the difference between two such numbers, which is a large part of a low load with a long finality.</summary>
    private static double GrowthByChance(SteadinessSeries series, int from) => 2 * Math.Sqrt(2 * series.InFlight.Skip(from).Average());

    /// <summary>A backlog rises and falls with each batch. If batches close almost in step with the samples, it seems to grow slowly. A
    /// backlog that really grows also delays each transaction more than the one before.</summary>
    private static bool HasLevelFinality(SteadinessSeries series, int from)
    {
        double?[] means = [.. series.MeanFinality.Skip(from)];
        double[] seconds = [.. means.OfType<double>().Select(milliseconds => milliseconds / 1e3)];
        return seconds.Length == means.Length && BacklogTrend.Of(seconds, series.StepSeconds).Slope < GrowthMin;
    }

    /// <summary>The verdict on a run that fell short of its queries; null if it did not.</summary>
    private static SteadyVerdict? Unanswered(QueryFigures? queries)
    {
        if (queries is null || (!(queries.AnsweredShare < FinalShareMin) && queries.Reaches(LoadShares.CarriedByPlan)))
            return null;
        string reason = queries.AnsweredShare < FinalShareMin ? Text($"{queries.AnsweredShare * 100:0.0#} % of the queries were answered")
            : Text($"the backlog of queries grows by {queries.OfferedPerSecond - queries.AnsweredPerSecond:0} per second");
        return new SteadyVerdict(SteadyOutcome.Overloaded, reason)
        {
            IsDoubtful = queries.AnsweredShare >= FinalShareInsufficient && queries.Reaches(LoadShares.CarriedBriefly),
        };
    }

    /// <summary>The unit of the figure that a threshold limits, with a space in front; empty when it has none.</summary>
    private static string UnitOf(ExperimentDefinition experiment, ThresholdOutcome outcome) =>
        experiment.Thresholds.FirstOrDefault(t => t.Expression == outcome.Expression) is { } threshold
            ? MetricTable.Find(threshold.Metric)?.Metric.Unit switch
            {
                MetricUnit.Milliseconds => " ms",
                MetricUnit.Bytes => " bytes",
                MetricUnit.BytesPerSecond => " bytes per second",
                MetricUnit.Rate => " per second",
                _ => "",
            } : "";

    private static SteadyVerdict Ended(double seconds, string cause) =>
        new(SteadyOutcome.Filling, $"holds for {NumberFormat.Span(seconds)}: {cause}") { HoldsForSeconds = seconds };

    private static SteadyVerdict Lagging(LagTrend lag) =>
        new(SteadyOutcome.Filling, $"{lag.Node} does not keep up: it loses {NumberFormat.Milliseconds(lag.Share * 1e3)} per second")
        {
            IsDoubtful = !lag.IsClear || lag.Share < LagGrowthCertain,
            HoldsForSeconds = double.IsFinite(lag.SecondsToFallOut) ? lag.SecondsToFallOut : null,
        };

    private static SteadyVerdict Filling(FillTrend fills) => new(SteadyOutcome.Filling,
        Text($"holds for {fills.SecondsToFull:0} s: {fills.Series.Quantity} on {fills.Series.Where} grows by ")
        + Text($"{fills.BytesPerSecond / 1e6:0.###} MB/s and has room for {fills.Series.Room / 1e6:0.#} MB"))
    {
        IsDoubtful = fills.IsDoubtful,
        HoldsForSeconds = fills.SecondsToFull,
    };

    /// <summary>The largest difference of finality that does not matter, milliseconds.</summary>
    private static double Tolerance(ExperimentDefinition experiment) => Math.Max(HistogramError, ShareOfLimit * experiment.Thresholds
        .Where(t => t.LimitedFinality is not null)
        .Select(t => t.Limit).DefaultIfEmpty(0).Min());

    private static SteadyVerdict Settled(SteadinessSeries series, int from, double tolerance)
    {
        if (!WarmupCut.TryFind([.. series.MeanFinality.Skip(from)], tolerance, out int cut))
            return new SteadyVerdict(SteadyOutcome.Unsettled, "the warm-up lasts longer than half of the window");
        if (cut > 0)
        {
            double start = (from + cut) * series.StepSeconds;
            return new SteadyVerdict(SteadyOutcome.Unsettled, Text($"the warm-up lasts {start:0.0} s")) { WarmupSeconds = start };
        }
        if (series.FirstHalfP95 is not { } first || series.SecondHalfP95 is not { } second)
            return new SteadyVerdict(SteadyOutcome.Unsettled, "one half of the window has no transactions");
        return Math.Abs(first - second) > Math.Max(HalvesTolerance * Math.Min(first, second), tolerance)
            ? new SteadyVerdict(SteadyOutcome.Unsettled,
                Text($"the p95 finality of the two halves of the window differs: {first:0.0} and {second:0.0} ms"))
            : new SteadyVerdict(SteadyOutcome.Sustained, "");
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

/// <summary>How a system coped with a load.</summary>
public enum SteadyOutcome
{
    /// <summary>The load is sustained and the service level holds.</summary>
    Sustained,

    /// <summary>Transactions were refused, or arrived faster than they became final.</summary>
    Overloaded,

    /// <summary>The load can only last until something that fills slowly is full, or a node falls behind without end.</summary>
    Filling,

    /// <summary>The system keeps up with the load but misses the service level.</summary>
    MissesServiceLevel,

    /// <summary>Only a longer window can decide.</summary>
    Unsettled,
}

/// <summary>An outcome and its reason.</summary>
/// <param name="Outcome">The outcome.</param>
/// <param name="Reason">Why the load was not sustained; empty when it was.</param>
public sealed record SteadyVerdict(SteadyOutcome Outcome, string Reason)
{
    /// <summary>Whether a longer window may change the outcome.</summary>
    public bool IsDoubtful { get; init; }

    /// <summary>Whether the load failed because the backlog grew within the window.</summary>
    public bool IsTrendOfBacklog { get; init; }

    /// <summary>For <see cref="SteadyOutcome.Filling"/>: how long the load can last, in seconds. Null otherwise, and if a node lags
    /// behind a log that is never compacted.</summary>
    public double? HoldsForSeconds { get; init; }

    /// <summary>For <see cref="SteadyOutcome.Unsettled"/>: how long the warm-up lasts, in seconds; null when that is not the
    /// reason.</summary>
    public double? WarmupSeconds { get; init; }
}
