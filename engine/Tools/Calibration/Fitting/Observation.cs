namespace Aurigraph.Calibration.Fitting;

/// <summary>A measured sum of costs.</summary>
/// <param name="Name">What was measured, for messages.</param>
/// <param name="Counts">How often each cost was paid, by its name.</param>
/// <param name="Measured">The sum.</param>
/// <param name="Error">Its standard deviation; above 0.</param>
public sealed record Observation(string Name, IReadOnlyDictionary<string, double> Counts, double Measured, double Error);
