namespace Aurigraph.Calibration.Fitting.Solvers;

/// <summary>What is believed of a cost before a fit, as a normal distribution. All values have the unit of the cost.</summary>
/// <param name="Cost">The cost.</param>
/// <param name="Expected">The value that it gets if the measurements say nothing about it.</param>
/// <param name="Spread">How far it may be from that, as a standard deviation; above 0.</param>
/// <param name="Least">The least value that it can have; not negative.</param>
public sealed record NormalPrior(CostKey Cost, double Expected, double Spread, double Least = 0);
