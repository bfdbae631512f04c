namespace Aurigraph.Simulation.Files;

/// <summary>Unwinds the code of a store whose simulated process has been killed at this call. It is no <see cref="IOException"/>, because
/// a dead process handles nothing.</summary>
public sealed class ProcessStoppedException() : Exception("The process has been killed.");
