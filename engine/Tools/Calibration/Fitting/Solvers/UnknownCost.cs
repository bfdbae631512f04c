namespace Aurigraph.Calibration.Fitting.Solvers;

/// <summary>A cost to solve for. All values have the unit of the cost.</summary>
/// <param name="Key">Its name.</param>
/// <param name="Expected">The value that it gets if the measurements say nothing about it.</param>
/// <param name="Spread">How far it may be from that, as a standard deviation; above 0.</param>
/// <param name="Least">The least value that it can have; not negative.</param>
public sealed record UnknownCost(string Key, double Expected, double Spread, double Least = 0);
