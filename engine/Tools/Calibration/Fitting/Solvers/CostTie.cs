namespace Aurigraph.Calibration.Fitting.Solvers;

/// <summary>Makes a cost a fixed multiple of another, so that a fit has one unknown for both.</summary>
/// <param name="Cost">The cost that follows.</param>
/// <param name="Ratio">Its value divided by the leader's; above 0.</param>
/// <param name="Leader">The cost that is fitted. It follows no other.</param>
internal sealed record CostTie(CostKey Cost, double Ratio, CostKey Leader)
{
    /// <summary>Counts the cost as so many times its leader.</summary>
    public CostCounts Fold(CostCounts counts) =>
        CostCounts.Sum([counts.Only(cost => cost != Cost), new CostCounts([(Leader, Ratio * counts[Cost])])]);

    /// <summary>The estimate of the cost that follows from the leader's.</summary>
    public CostEstimate From(CostEstimate leader) => new(Cost, Ratio * leader.Value, Ratio * leader.Low, Ratio * leader.High, [Leader]);
}
