namespace Aurigraph.Measurement;

/// <summary>The attempts that clients made after their first.</summary>
/// <param name="Tps">Retries per second that were due in the measurement window.</param>
/// <param name="AfterRejections">Retries of the whole run that followed a rejection.</param>
/// <param name="AfterTimeouts">Retries of the whole run that followed a timeout.</param>
internal readonly record struct RetryFigures(double Tps, long AfterRejections, long AfterTimeouts);
