using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>The busiest step of a trace. An order must sustain it without end, which is on the safe side for a short peak.</summary>
public static class TracePeak
{
    /// <summary>The rate in the busiest step of the trace, relative to the mean over the load time: at least 1, and 1 without a
    /// trace.</summary>
    public static double Factor(Workload workload)
    {
        if (workload.Trace is not { } trace)
            return 1;
        double steps = workload.Stages[^1].End.Seconds / workload.TraceStep.Seconds;
        double mean = trace.Select((value, step) => value * Math.Clamp(steps - step, 0, 1)).Sum() / steps;
        return mean > 0 ? Math.Max(1, trace.Max() / mean) : 1;
    }

    /// <summary>The planned load at that step, transactions per second.</summary>
    public static double Rate(Workload workload) => workload.PeakRate * Factor(workload);

    /// <summary>The scenario without its trace.</summary>
    internal static ExperimentDefinition Even(ExperimentDefinition scenario) =>
        scenario.Workload.Trace is null ? scenario : scenario with { Workload = scenario.Workload with { Trace = null } };
}
