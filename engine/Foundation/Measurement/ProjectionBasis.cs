namespace Aurigraph.Measurement;

/// <summary>What the projection of a live run rests on.</summary>
/// <param name="Pilot">Whether the CPU costs were fitted to a pilot run of the same design.</param>
/// <param name="CpuFactor">The factor that the pilot put on the CPU costs of the table; 1 without a pilot.</param>
/// <param name="TraceHash">The trace of the simulation.</param>
/// <param name="Scenario">The simulated scenario, as a file that needs no other.</param>
public sealed record ProjectionBasis(bool Pilot, double CpuFactor, string TraceHash, string Scenario);
