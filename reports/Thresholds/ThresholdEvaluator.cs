using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Summary;
using Aurigraph.Units;

namespace Aurigraph.Reports.Thresholds;

/// <summary>Evaluates the thresholds of a scenario for a result; see <see cref="ResultCompletion"/>.</summary>
public static class ThresholdEvaluator
{
    /// <summary>Returns one outcome per threshold, in the order of the scenario.
    /// <para>A metric without a value fails. A rate of rare events passes if its whole 95 % interval meets the limit, fails if none of it
    /// does, and is otherwise undecided, which counts as failed. A quantile that is only a lower bound, because transactions were not
    /// final, can pass only a lower limit. If the run was stopped, all thresholds are undecided.</para></summary>
    public static IReadOnlyList<ThresholdOutcome> Evaluate(RunResult result, ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(experiment);
        JsonObject summary = SummaryDocument.Build(result);
        double observed = ResultCompletion.ObservedSeconds(result, experiment);
        IEnumerable<ThresholdOutcome> outcomes = experiment.Thresholds.Select(threshold =>
            Evaluate(summary, threshold, observed) with { ScaledLimit = threshold.IsScaled ? threshold.Limit : null });
        return [.. result.Partial ? outcomes.Select(o => Stopped(o, result, observed, experiment)) : outcomes];
    }

    /// <summary>The exit code for a result: 4 after a safety violation, 3 when a threshold does not hold or the history of the clients'
    /// operations stayed undecided, otherwise 0.</summary>
    public static int ExitCode(RunResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        return result.Safety.Violations.Count > 0 ? 4
            : result.Thresholds.Any(t => !t.Passed) || result.Operations is { FailsRun: true } ? 3
            : 0;
    }

    private static ThresholdOutcome Stopped(
        ThresholdOutcome outcome, RunResult result, double observedSeconds, ExperimentDefinition experiment) => outcome with
    {
        Passed = false,
        Undecided = true,
        Remark = result.Cluster.Any(h => h.LostAtMs is not null) ? "A host was lost, so the figures lack its part."
            : $"The run was stopped after {NumberFormat.Span(observedSeconds)} of the "
                + $"{NumberFormat.Span(experiment.Duration.Seconds)} window.",
    };

    /// <summary>Evaluates a threshold with a lower bound. The bound can prove that a lower limit is met or that an upper limit is missed;
    /// everything else is open and counts as failed.</summary>
    private static ThresholdOutcome Bounded(JsonObject summary, Threshold threshold, double bound)
    {
        bool holds = threshold.Comparison is ">" or ">=" && Holds(bound, threshold);
        bool undecided = !holds && (threshold.Comparison is ">" or ">=" || (threshold.Comparison == "==" && bound <= threshold.Limit));
        double waiting = MetricLookup.Number(summary["finality"]?["notFinal"]) ?? 0;
        string why = threshold.Metric.Contains("lagMs", StringComparison.Ordinal) ? "entries were not applied when the run ended"
            : threshold.Metric.Contains("latency.", StringComparison.Ordinal) ? "some queries were never answered"
            : $"{Counted.With((long)waiting, "transaction", "was", "were")} not final when the run ended";
        return new ThresholdOutcome(threshold.Expression, bound, holds, undecided) { IsAtLeast = true, Remark = $"A lower bound: {why}." };
    }

    private static ThresholdOutcome Evaluate(JsonObject summary, Threshold threshold, double observedSeconds)
    {
        MetricValue value = MetricLookup.Find(summary, threshold.Metric);
        if (value.Error is not null)
            return new ThresholdOutcome(threshold.Expression, null, false, false) { Remark = value.Error };
        if (value.Actual is null && MetricLookup.Number(summary["finality"]?["notFinal"]) is > 0 and { } never
            && value.Path.StartsWith("finality.", StringComparison.Ordinal))
            return new ThresholdOutcome(threshold.Expression, null, false, false) { Remark =
                $"None of {NumberFormat.Plural((long)never, "transaction")} became final." };
        // The upper bound of a rate is above zero as soon as any time was observed.
        if (value.Actual is not { } actual || value.High == 0)
            return new ThresholdOutcome(threshold.Expression, null, false, false) { Remark = "There was nothing to measure." };
        if (value.IsAtLeast)
            return Bounded(summary, threshold, actual);
        if (value is not { Low: { } low, High: { } high })
            return new ThresholdOutcome(threshold.Expression, actual, Holds(actual, threshold), false);

        bool lowHolds = Holds(low, threshold);
        bool highHolds = Holds(high, threshold);
        bool inside = low <= threshold.Limit && threshold.Limit <= high;
        if (lowHolds && highHolds)
            return new ThresholdOutcome(threshold.Expression, actual, true, false);
        bool undecided = lowHolds || highHolds || inside;
        return new ThresholdOutcome(threshold.Expression, actual, false, undecided)
        {
            Remark = undecided ? Remark(threshold, actual, low, high, observedSeconds) : Seen(actual, low, high, observedSeconds) + ".",
        };
    }

    /// <summary>Whether a value meets a threshold.</summary>
    internal static bool Holds(double actual, Threshold threshold) => threshold.Comparison switch
    {
        "<" => actual < threshold.Limit,
        "<=" => actual <= threshold.Limit,
        ">" => actual > threshold.Limit,
        ">=" => actual >= threshold.Limit,
        "==" => actual == threshold.Limit,
        _ => throw new ArgumentException(
            $"The threshold {threshold.Expression} compares with {threshold.Comparison}; expected one of < <= > >= ==."),
    };

    private static string Remark(Threshold threshold, double estimate, double low, double high, double observedSeconds)
    {
        long events = Events(estimate, observedSeconds);
        string seen = Seen(estimate, low, high, observedSeconds);
        if (threshold.Comparison == "==")
            return seen + "; no length of run decides whether a rate equals a number.";
        if (threshold.Limit <= 0)
            return seen + "; no length of run decides a limit of zero. Use a threshold for the count instead.";
        double hours = threshold.Comparison[0] == '<' ? HoursToFallBelow(events, threshold.Limit)
            : HoursToRiseAbove(estimate, threshold.Limit);
        if (double.IsInfinity(hours))
            return seen + "; the estimate itself misses the limit, so a longer run would fail.";
        return threshold.Comparison[0] == '<'
            ? $"{seen}; {NumberFormat.Span(hours * 3_600)} of virtual time without {(events == 0 ? "an" : "another")} event would "
                + "decide it."
            : $"{seen}; about {NumberFormat.Span(hours * 3_600)} of virtual time at this rate would decide it.";
    }

    private static long Events(double estimatePerHour, double observedSeconds) =>
        (long)Math.Round(estimatePerHour * observedSeconds / 3_600);

    private static string Seen(double estimate, double low, double high, double observedSeconds)
    {
        long events = Events(estimate, observedSeconds);
        return events == 0
            ? $"No event in {NumberFormat.Span(observedSeconds)} only shows that there are fewer than {NumberFormat.Short(high)} per hour"
            : $"{NumberFormat.Count(events)} in {NumberFormat.Span(observedSeconds)} means {NumberFormat.Short(low)} to "
                + $"{NumberFormat.Short(high)} per hour (95 % interval)";
    }

    // Without further events, the upper bound of the count stays the same and its rate falls as the observed time grows.
    private static double HoursToFallBelow(long events, double limitPerHour) => PoissonInterval.Events(events).High / limitPerHour;

    // At the estimated rate, the interval narrows with the number of events. Longer runs are tried until one clears the limit.
    private static double HoursToRiseAbove(double estimatePerHour, double limitPerHour)
    {
        if (estimatePerHour <= limitPerHour)
            return double.PositiveInfinity;
        for (double hours = 1.0 / 64; hours < 1e6; hours *= 1.25)
        {
            if (PoissonInterval.Events((long)(estimatePerHour * hours)).Low / hours > limitPerHour)
                return hours;
        }
        return double.PositiveInfinity;
    }
}
