namespace Aurigraph.Measurement;

/// <summary>What nodes sent to each other across borders, in bytes per second of the window.</summary>
/// <param name="BetweenZones">To other zones of the same region.</param>
/// <param name="BetweenRegions">To other regions.</param>
public sealed record BorderTraffic(double BetweenZones, double BetweenRegions);
