namespace Aurigraph.Calibration.Fitting.Solvers;

/// <summary>What is believed of a cost before a fit, if only its order of magnitude is known.</summary>
/// <param name="Cost">The cost.</param>
/// <param name="Expected">The median, in the unit of the cost; above 0.</param>
/// <param name="Factor">With 90 %, the cost is within this factor of the median; above 1.</param>
public sealed record LogNormalPrior(CostKey Cost, double Expected, double Factor);
