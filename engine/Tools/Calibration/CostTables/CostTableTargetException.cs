namespace Aurigraph.Calibration.CostTables;

/// <summary>A cost table cannot be written. The message says why and what to do.</summary>
public sealed class CostTableTargetException(string message) : Exception(message);
