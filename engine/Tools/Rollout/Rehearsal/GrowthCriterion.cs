using Aurigraph.Measurement;
using Aurigraph.Reports.Judgement;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>Decides if a network size is rolled back. Each size is compared with the first one, so that many small losses add up.</summary>
public static class GrowthCriterion
{
    /// <summary>Smallest committed rate, relative to that of the first size.</summary>
    public const double CommittedShareMin = 0.95;

    /// <summary>Largest finality p95, relative to that of the first size.</summary>
    public const double FinalityFactorMax = 1.5;

    /// <summary>From this utilisation on, waiting for a resource can explain a slower finality.</summary>
    private const double QueueingUtilisation = 0.5;

    /// <summary>The rule as text.</summary>
    public static string Rule { get; } = $"A size is rolled back if it commits less than {NumberFormat.Percent(CommittedShareMin)} of " +
        $"the first size's rate, if its finality p95 is more than {FinalityFactorMax:0.0#} times that of the first, " +
        "if transactions are lost, or if a safety property is violated.";

    /// <summary>The reason to roll a size back; empty if it is kept.</summary>
    /// <param name="first">The run of the first size.</param>
    /// <param name="now">The run of this size.</param>
    public static string Reason(RunResult first, RunResult now)
    {
        if (Broken(now) is { Length: > 0 } broken)
            return broken;
        if (now.Throughput.CommittedTps < CommittedShareMin * first.Throughput.CommittedTps)
            return $"{NumberFormat.Short(now.Throughput.CommittedTps)} TPS committed, " +
                $"compared with {NumberFormat.Short(first.Throughput.CommittedTps)} at the start{Cause(now)}";
        return first.Finality.P95 is { } before && now.Finality.P95 > FinalityFactorMax * before
            ? $"finality p95 {NumberFormat.Milliseconds(now.Finality.P95)}, compared with {NumberFormat.Milliseconds(before)} at the start"
                + (Cause(now) is { Length: > 0 } cause ? cause : Busiest(now.Bottleneck))
            : "";
    }

    /// <summary>Problems of a size, regardless of other sizes; empty if there are none. This is the only criterion for a run that rolls
    /// back, because most of its window has the size that was too slow.</summary>
    public static string Broken(RunResult now)
    {
        if (now.Safety.Violations.Count > 0)
            return $"safety was violated: {now.Safety.Violations[0]}";
        if (now.Throughput.Lost > 0)
            return $"{Counted.With(now.Throughput.Lost, "transaction", "was", "were")} lost";
        if (now.MemoryShortages.Count > 0)
            return $"{now.MemoryShortages[0].Container} needs more memory than it has";
        return now.Finality.P95 is null ? $"nothing became final{Cause(now)}" : "";
    }

    /// <summary>Why validators did not commit the load of a run, in parentheses after a space; empty if they did.</summary>
    internal static string Cause(RunResult result) =>
        Shortfall.Of(result) is { Word: not Shortfall.NodesLag } shortfall ? $" ({shortfall.Cause})" : "";

    private static string Busiest(Bottleneck busiest) => busiest.Utilisation < QueueingUtilisation ? ""
        : $" (busiest: {busiest.Name} of {busiest.Where}, {NumberFormat.Percent(busiest.Utilisation)})";
}
