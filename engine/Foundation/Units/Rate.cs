namespace Aurigraph.Units;

/// <summary>A number of events per second, for example of transactions.</summary>
public readonly record struct Rate(double PerSecond);
