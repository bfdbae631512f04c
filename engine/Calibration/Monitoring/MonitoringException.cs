namespace Aurigraph.Calibration.Monitoring;

/// <summary>The history of a network cannot be read. The message names the query or the place, the cause and the remedy.</summary>
public sealed class MonitoringException(string message, Exception? cause = null) : Exception(message, cause);
