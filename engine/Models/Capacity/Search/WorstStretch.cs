using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>The busiest seconds of a trace, which a probe repeats. Its first k steps bring as much load as the busiest k consecutive steps
/// of the trace, for every k; network calculus calls that the arrival curve. So no part of the trace builds a longer queue, and it does
/// not matter where the peak lies.</summary>
/// <param name="Factors">The load of each step, relative to the mean of the whole trace; at least one.</param>
/// <param name="Step">The length of a step.</param>
public sealed record WorstStretch(IReadOnlyList<double> Factors, Duration Step)
{
    /// <summary>A guess: limits on finality allow no queue that takes longer to build up and to drain.</summary>
    private const double SecondsMax = 15;

    /// <summary>Its mean load, relative to the whole trace's mean; above 0.</summary>
    public double Mean => Factors.Average();

    /// <summary>The time after which it repeats; null if it is an even load.</summary>
    public Duration? Period => Factors.Max() > 1.001 * Factors.Min() ? Step * (long)Factors.Count : null;

    /// <summary>The stretch of a workload. Without a trace, that is an even load at the rate of the stages.</summary>
    public static WorstStretch Of(Workload workload)
    {
        if (workload.Trace is not { } trace || trace.Max() <= 0)
            return new([1], workload.TraceStep);
        double mean = trace.Max() / TracePeak.Factor(workload);
        int count = Math.Clamp((int)(SecondsMax / workload.TraceStep.Seconds), 1, trace.Count);
        // A stretch may run over the end of the trace into its start, since a day is followed by the next.
        double[] sums = new double[trace.Count], factors = new double[count];
        double before = 0;
        for (int length = 0; length < count; length++)
        {
            for (int start = 0; start < sums.Length; start++)
                sums[start] += trace[(start + length) % trace.Count];
            double most = sums.Max();
            (factors[length], before) = ((most - before) / mean, most);
        }
        return new(factors, workload.TraceStep);
    }

    /// <summary>A trace that repeats the stretch. Its peak lies a quarter of a period after the start of a window, so that the queue
    /// drains within that window.</summary>
    /// <param name="windowStart">When the window begins.</param>
    /// <param name="end">When the load ends; above 0.</param>
    /// <returns>The trace, and the factor on the rate of the stages that makes up for a run's division by the trace's mean.</returns>
    public (double[] Trace, double Scale) Repeated(Duration windowStart, Duration end)
    {
        double steps = end.Seconds / Step.Seconds;
        int peak = (int)Math.Round((windowStart.Seconds / Step.Seconds) + (Factors.Count / 4.0)) % Factors.Count;
        double[] trace =
            [.. Enumerable.Range(0, (int)Math.Ceiling(steps)).Select(at => Factors[(at + Factors.Count - peak) % Factors.Count])];
        return (trace, trace.Select((value, at) => value * Math.Min(1, steps - at)).Sum() / steps);
    }
}
