namespace Aurigraph.Calibration;

/// <summary>A measured cost.</summary>
/// <param name="Key">The name in cost tables, such as <c>hashPerByte</c> or <c>verifySignature.ed25519</c>.</param>
/// <param name="Value">The cost, in the unit of its key in cost tables: nanoseconds for a time, bytes per second for a bandwidth.</param>
/// <param name="Uncertainty">Half the width of the uncertainty interval relative to the value; above 0 and below 1.</param>
/// <param name="Ratio">The cost divided by the time of the reference kernel; null for costs measured without it, such as those of the
/// disk.</param>
/// <param name="Source">How it was measured.</param>
/// <param name="Samples">The number of samples.</param>
public sealed record MeasuredCost(string Key, double Value, double Uncertainty, double? Ratio, string Source, int Samples);
