namespace Aurigraph.Calibration.Fitting;

/// <summary>Measured finality beside the simulated one.</summary>
/// <param name="Loads">The loads at which the two can be compared; may be empty.</param>
/// <param name="NoiseMs">A fit that changes finality by no more than this follows noise, and is not taken.</param>
internal sealed record FinalityComparison(IReadOnlyList<ComparedFinality> Loads, double NoiseMs);

/// <summary>The finality at one load.</summary>
/// <param name="MeasuredMs">That of the real nodes; above 0.</param>
/// <param name="SimulatedMs">That of the simulations.</param>
/// <param name="Run">Index of the run in which the wake-ups of a transaction are counted. It has a finality.</param>
internal sealed record ComparedFinality(double MeasuredMs, double SimulatedMs, int Run);
