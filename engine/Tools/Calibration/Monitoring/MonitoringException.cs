namespace Aurigraph.Calibration.Monitoring;

/// <summary>The metrics of a network cannot be read or fitted. The message has the cause and the remedy.</summary>
public sealed class MonitoringException(string message) : Exception(message);
