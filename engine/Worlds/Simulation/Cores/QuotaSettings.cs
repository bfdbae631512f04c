using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>The CPU quota of a container.</summary>
/// <param name="Cores">Core seconds per second; at least 0.001.</param>
/// <param name="Period">Length of a quota period; positive.</param>
/// <param name="Phase">Time into a period at which the run begins; not negative.</param>
public sealed record QuotaSettings(double Cores, Duration Period, Duration Phase = default);
