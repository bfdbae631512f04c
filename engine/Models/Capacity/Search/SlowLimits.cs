using Aurigraph.Capacity.Ceilings;

namespace Aurigraph.Capacity.Search;

/// <summary>Resources whose overload a short run does not show: commits go on, while a buffer fills or a node falls behind.</summary>
internal static class SlowLimits
{
    /// <summary>A guess: a ceiling above this share of a throughput changes a knee by about as much as is resolved. That is common: the
    /// cores of a business node are spent mostly on admitting, and a little on following the log.</summary>
    private const double NearShare = 0.96;

    /// <summary>Returns the lowest ceiling of such a resource if it is clearly below a throughput; otherwise null.</summary>
    /// <param name="ceilings">All ceilings of a scenario, lowest first.</param>
    /// <param name="throughput">Transactions per second that a short run committed; null for what the other ceilings allow.</param>
    public static Ceiling? Below(IReadOnlyList<Ceiling> ceilings, double? throughput = null)
    {
        double committed = throughput ?? ceilings.FirstOrDefault(c => !IsSlow(c))?.Tps ?? double.PositiveInfinity;
        return ceilings.FirstOrDefault(c => IsSlow(c) && c.Tps < NearShare * committed);
    }

    private static bool IsSlow(Ceiling ceiling) =>
        !ceiling.BoundsCommits || ceiling.Resource is Resources.StoreMerging or Resources.Checkpoints;
}
