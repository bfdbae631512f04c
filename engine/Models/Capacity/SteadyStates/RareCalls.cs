using Aurigraph.Applications.Mixes;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>The calls of a mix that are both rare and long. Each holds up everything behind it, so late transactions and failed queries
/// come in clusters. A run has as many independent observations as it has clusters, however many transactions it has. Their number has
/// a Poisson distribution, which says how far a share of bad answers can be trusted.</summary>
/// <param name="Kind">The name of the longest kind.</param>
/// <param name="PerSecond">The mean rate of the calls; above 0.</param>
/// <param name="ClusterSeconds">A cluster has the answers of this many seconds of the mean load; above 0.</param>
/// <param name="ShareMin">The smallest share of bad answers that a limit allows, 0 to 1; 1 if there is no limit.</param>
public sealed record RareCalls(string Kind, double PerSecond, double ClusterSeconds, double ShareMin)
{
    /// <summary>The number of calls in a window then varies by about a fifth.</summary>
    private const double CallsMin = 30;

    /// <summary>A guess: a shorter call disturbs no more than a large batch does, unless a limit on finality is tight.</summary>
    private const double LongSeconds = 0.025;

    /// <summary>Beyond this utilisation, queues are so long that an overload shows without any statistics.</summary>
    private const double BusyMax = 0.7;

    /// <summary>The clusters that the strictest limit allows in the shortest window of a probe. Clusters differ much in size, so a window
    /// that allows only a few would often pass by luck.</summary>
    private const double ClustersLeast = 10;

    /// <summary>The shortest window is at most this many seconds, which take about a minute to simulate for a small network.</summary>
    private const double LeastSecondsMax = 4_800;

    /// <summary>The longest window is this many times the shortest. Only a probe that is on its way to a verdict gets that far.</summary>
    private const double Patience = 6;

    /// <summary>The seconds in which a run meets enough calls to show their usual effect; at most five minutes.</summary>
    public double SecondsToMeet => Math.Min(300, Math.Ceiling(CallsMin / PerSecond));

    /// <summary>The shortest window that can show that every limit holds, in seconds.</summary>
    public double SecondsToPass => Math.Max(SecondsToMeet, SecondsForClusters);

    /// <summary>The seconds after which a load that is still in doubt is left undecided.</summary>
    public double SecondsToGiveUp => Math.Max(SecondsToMeet, Patience * SecondsForClusters);

    private double SecondsForClusters => Math.Min(LeastSecondsMax, Math.Ceiling(ClustersLeast * ClusterSeconds / ShareMin));

    /// <summary>Returns the rare calls of a design at a load; null if there are none, or if they run for too little of the time to
    /// break any limit.</summary>
    public static RareCalls? Of(ExperimentDefinition design, PlanTarget target)
    {
        ArgumentNullException.ThrowIfNull(design);
        ArgumentNullException.ThrowIfNull(target);
        TransactionKind[] kinds = KindsOf(design, target);
        if (kinds.MaxBy(kind => kind.CpuNs) is not { } longest)
            return null;
        // A guess: a cluster covers the time of a call. Most are shorter, but the long ones cause the scatter. Calls that queue form longer
        // clusters, as in an M/G/1 queue, and a busy resource needs longer to work off their backlog. In a burst, more transactions arrive
        // in that time.
        double peak = LongCalls.Of(design, target.Tps).Tps * TracePeak.Factor(design.Workload);
        double betweenCalls = 1 - Math.Min(BusyMax, peak * kinds.Sum(kind => kind.Share * kind.CpuNs / 1e9));
        double spare = 1 - Math.Min(BusyMax, peak / LowestCeiling.Of(design).Tps);
        double cluster = longest.CpuNs / 1e9 * (peak / target.Tps) / (betweenCalls * betweenCalls * spare);
        double ofQueries = design.Workload.QueriesPerTransaction > 0 ? LoadShares.RefusedMax : 1;
        double strictest = target.FinalityLimits.Select(limit => 1 - limit.Share).Append(ofQueries).Min();
        return new RareCalls(longest.Name, target.Tps * kinds.Sum(kind => kind.Share), cluster, strictest);
    }

    /// <summary>By how many standard deviations a share of bad answers exceeds its limit; negative if it is below. The square root of a
    /// Poisson count has a standard deviation of one half, whatever its mean.</summary>
    /// <param name="share">The share that was seen, 0 to 1.</param>
    /// <param name="allowed">The share that is allowed, 0 to 1.</param>
    /// <param name="seconds">The length of the window.</param>
    public double Excess(double share, double allowed, double seconds) =>
        2 * (Math.Sqrt(share * seconds / ClusterSeconds) - Math.Sqrt(allowed * seconds / ClusterSeconds));

    /// <summary>The kinds of a design's mix that are rare and long at a load.</summary>
    internal static TransactionKind[] KindsOf(ExperimentDefinition design, PlanTarget target)
    {
        double longSeconds = target.FinalityLimits.Select(limit => limit.Seconds / 2).Append(LongSeconds).Min();
        bool IsRareAndLong(TransactionKind kind) => kind.Share * ProbeCare.Usual.Transactions < CallsMin
            && kind.CpuNs / 1e9 >= longSeconds && target.Tps * kind.Share * kind.CpuNs / 1e9 >= LoadShares.RefusedMax;
        return [.. design.Workload.Mix?.Kinds.Where(IsRareAndLong) ?? []];
    }
}
