namespace Aurigraph.Measurement.Accuracy;

/// <summary>A projected figure with the 90 % interval in which a measurement is expected, from the known error of the model.</summary>
/// <param name="Figure">Its name in summary.json.</param>
/// <param name="Projected">What the simulation gave.</param>
/// <param name="Low">5th percentile, in the unit of the figure.</param>
/// <param name="High">95th percentile, in the unit of the figure.</param>
public sealed record ModelInterval(string Figure, double Projected, double Low, double High);
