namespace Aurigraph.Capacity.Study;

/// <summary>The capacity of a scenario cannot be determined.</summary>
/// <param name="scenario">Name of the scenario.</param>
/// <param name="message">What happened, what was expected, what to do.</param>
public sealed class CapacityException(string scenario, string message) : Exception($"{scenario}: {message}");
