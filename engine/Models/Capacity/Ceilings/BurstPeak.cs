using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>The capacity that a load in bursts needs for its limits on finality. While a burst exceeds the capacity, the queue grows
/// evenly, like a fluid. The last transaction of the burst waits for length × (rate / capacity − 1). That leaves out chance and the
/// transactions after the burst, so it is a lower bound.</summary>
internal static class BurstPeak
{
    /// <summary>That capacity as a multiple of the mean rate; from 1 to the factor of the burst.</summary>
    public static double Factor(ExperimentDefinition scenario, PlanTarget target)
    {
        if (scenario.Workload.Burst is not { } burst)
            return 1;
        double idle = LatencyFloor.WithAnyLeader(scenario, tps: 1).WithoutBatching;
        double inBursts = burst.Factor * burst.On.Seconds / (burst.On + burst.Off).Seconds;
        double Needed(double share, double seconds)
        {
            // The transactions at the end of a burst may be late, as far as the percentile allows.
            double timely = burst.On.Seconds * Math.Max(0, 1 - ((1 - share) / inBursts));
            return timely > 0 ? burst.Factor * timely / (timely + Math.Max(0, seconds - idle)) : 1;
        }
        return target.FinalityLimits.Select(limit => Needed(limit.Share, limit.Seconds)).Append(1).Max();
    }
}
