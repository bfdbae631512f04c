namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>The nodes did not come back by themselves, or not with every acknowledged transfer.</summary>
internal sealed class RoundFailedException(string message) : Exception(message);
