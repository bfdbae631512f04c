using Aurigraph.Capacity.Ceilings;

namespace Aurigraph.Capacity.Search;

/// <summary>Resources whose overload a short run does not show: commits go on, while a buffer fills or a node falls behind.</summary>
internal static class SlowLimits
{
    /// <summary>Ceilings and simulation agree within about this factor.</summary>
    private const double Error = 1.05;

    /// <summary>Returns the lowest ceiling of such a resource if it may lie below a rate; otherwise null.</summary>
    /// <param name="ceilings">All ceilings of a scenario, lowest first.</param>
    /// <param name="tps">Transactions per second.</param>
    public static Ceiling? Below(IReadOnlyList<Ceiling> ceilings, double tps) => ceilings.TakeWhile(c => c.Tps <= tps * Error)
        .FirstOrDefault(c => !c.BoundsCommits || c.Resource is Resources.StoreMerging or Resources.Checkpoints);
}
