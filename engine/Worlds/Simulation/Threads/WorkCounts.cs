using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>How often a node, or the load driver, paid each cost. The keys are those of cost tables; costs that it did not pay are left
/// out.</summary>
/// <param name="OnLoop">What its event loop did.</param>
/// <param name="Elsewhere">What other threads did, and what it allocated.</param>
/// <param name="Busy">The CPU time of all of it.</param>
public sealed record WorkCounts(IReadOnlyDictionary<string, double> OnLoop, IReadOnlyDictionary<string, double> Elsewhere, Duration Busy)
{
    /// <summary>The work since an earlier reading.</summary>
    public WorkCounts Since(WorkCounts earlier) =>
        new(Less(OnLoop, earlier.OnLoop), Less(Elsewhere, earlier.Elsewhere), Busy - earlier.Busy);

    private static Dictionary<string, double> Less(IReadOnlyDictionary<string, double> all, IReadOnlyDictionary<string, double> part) =>
        all.ToDictionary(c => c.Key, c => c.Value - part.GetValueOrDefault(c.Key), StringComparer.Ordinal);
}
