using Aurigraph.Measurement;

namespace Aurigraph.Worlds;

/// <summary>The program version and machine that produced a result.</summary>
/// <param name="Version">The program version.</param>
/// <param name="Environment">The machine.</param>
public sealed record RunIdentity(string Version, MachineEnvironment Environment);
