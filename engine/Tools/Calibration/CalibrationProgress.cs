namespace Aurigraph.Calibration;

/// <summary>The progress of a calibration.</summary>
/// <param name="Share">The completed share, from 0 to 1.</param>
/// <param name="Activity">What is being measured.</param>
public sealed record CalibrationProgress(double Share, string Activity);
