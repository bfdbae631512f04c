using Aurigraph.Experiment;

namespace Aurigraph.Scenarios;

/// <summary>Reads service levels: conditions that a load must meet, separated by commas. Conditions that no load can meet, or only a
/// failing one, are errors.</summary>
public static class ServiceLevelReader
{
    /// <summary>Metrics of the load itself. A service level cannot limit them.</summary>
    private static readonly string[] Carried =
    [
        "offeredTps", "admittedTps", "committedTps", "submitted", "admitted", "final", "committed", "offeredPerSecond", "answeredPerSecond",
    ];

    /// <summary>Metrics that rise when things go wrong, besides all times.</summary>
    private static readonly string[] Bad =
    [
        "rejected", "abandoned", "committedUnacknowledged", "inFlight", "lost", "notFinal", "elections", "electionsPerHour",
        "leaderChanges", "notApplied", "memoryKills", "restarts", "failed", "refused", "unanswered",
        "unknown", "memoryPeak", "cpuUtilisation", "egressUtilisation", "ingressUtilisation", "diskUtilisation", "utilisation",
    ];

    /// <summary>Reads a service level.</summary>
    /// <param name="text">For example <c>finality.p95 &lt; 200ms, lost == 0</c>.</param>
    /// <param name="errors">All errors, each without a full stop; empty if the service level is valid.</param>
    public static IReadOnlyList<Threshold> Read(string text, out IReadOnlyList<string> errors)
    {
        ArgumentNullException.ThrowIfNull(text);
        List<string> wrong = [];
        List<Threshold> conditions = [];
        foreach (string part in text.Split(','))
        {
            if (ThresholdReader.Read(part, out Threshold? condition) is { } error)
                wrong.Add(error);
            else if (IsOfLoad(condition!))
                wrong.Add($"`{condition!.Expression}` limits the load, which is what the search determines; remove the condition");
            else
                conditions.Add(condition!);
        }
        errors = [.. wrong, .. ErrorsIn(conditions)];
        return conditions;
    }

    /// <summary>Finds conditions that cannot be met, that are met only when things go wrong, or that exclude each other.</summary>
    public static IReadOnlyList<string> ErrorsIn(IReadOnlyList<Threshold> conditions)
    {
        ArgumentNullException.ThrowIfNull(conditions);
        List<string> wrong = [];
        List<(Threshold Condition, MetricReference Metric)> sound = [];
        foreach (Threshold condition in conditions)
        {
            MetricReference metric = MetricTable.Find(condition.Metric)!;
            if (Fault(condition, metric.Metric) is { } error)
                wrong.Add(error);
            else if (sound.Find(s => s.Metric == metric
                && !Span(s.Condition, metric.Metric).Meets(Span(condition, metric.Metric))).Condition is { } other)
                wrong.Add($"`{other.Expression}` and `{condition.Expression}` exclude each other; keep one");
            else
                sound.Add((condition, metric));
        }
        return wrong;
    }

    private static string? Fault(Threshold condition, Metric metric)
    {
        if (IsBad(metric) && condition.Comparison is ">" or ">=")
            return $"`{condition.Expression}` points the wrong way: it is met when things go wrong; write an upper limit, " +
                $"such as `{Upper(condition, metric)}`";
        if (IsTaken(metric) && condition.Comparison == "==")
            return $"`{condition.Expression}` cannot be met: no measured time is exactly that; write an upper limit, " +
                $"such as `{Upper(condition, metric)}`";
        return Span(condition, metric).Meets(Possible(metric)) ? null
            : $"`{condition.Expression}` cannot be met: `{condition.Metric}` is " +
            $"{(metric.Unit == MetricUnit.Ratio ? "from 0 to 1" : IsTaken(metric) ? "always above 0" : "never below 0")}; " +
            $"write {(IsTaken(metric) ? "a limit such as `finality.p95 < 200ms`" : "a limit that it can meet")}";
    }

    private static string Upper(Threshold condition, Metric metric)
    {
        string limit = condition.Expression[(condition.Expression.LastIndexOfAny(['<', '>', '=']) + 1)..].Trim();
        return condition.Limit > 0
            ? $"{condition.Metric} < {limit}" : IsTaken(metric) ? "finality.p95 < 200ms" : $"{condition.Metric} == {limit}";
    }

    private static bool IsOfLoad(Threshold condition) =>
        MetricTable.Find(condition.Metric)!.Metric is { Scope: MetricScope.Run } metric
            && metric.Path.Split('.')[0] is "throughput" or "queries" or "kinds" && Carried.Contains(metric.Name);

    private static bool IsBad(Metric metric) =>
        metric.Unit == MetricUnit.Milliseconds || Bad.Contains(metric.Name)
        || metric.Path.Contains(".rejections.", StringComparison.Ordinal);

    /// <summary>Whether a metric is a time that every transaction takes, and therefore never 0. Times without a leader or a commit can be
    /// 0.</summary>
    private static bool IsTaken(Metric metric) =>
        metric.Unit == MetricUnit.Milliseconds && metric.Name != "waitedMax" && metric.Path.Split('.')[0] is "finality" or "intervals";

    private static Interval Possible(Metric metric) =>
        new(0, !IsTaken(metric), metric.Unit == MetricUnit.Ratio ? 1 : double.PositiveInfinity, true);

    /// <summary>The possible values that meet a condition.</summary>
    private static Interval Span(Threshold condition, Metric metric)
    {
        Interval possible = Possible(metric);
        return condition.Comparison switch
        {
            "<" => possible with { High = condition.Limit, HasHigh = false },
            "<=" => possible with { High = condition.Limit, HasHigh = true },
            ">" => possible with { Low = condition.Limit, HasLow = false },
            ">=" => possible with { Low = condition.Limit, HasLow = true },
            _ => new Interval(condition.Limit, true, condition.Limit, true),
        };
    }

    /// <summary>An interval. Each end may be included or not.</summary>
    private readonly record struct Interval(double Low, bool HasLow, double High, bool HasHigh)
    {
        /// <summary>Whether two intervals overlap.</summary>
        public bool Meets(Interval other)
        {
            (double low, double high) = (Math.Max(Low, other.Low), Math.Min(High, other.High));
            return low < high || (low == high && IsIn(low) && other.IsIn(low));
        }

        private bool IsIn(double value) => (value > Low || (HasLow && value == Low)) && (value < High || (HasHigh && value == High));
    }
}
