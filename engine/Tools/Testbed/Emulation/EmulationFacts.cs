namespace Aurigraph.Testbed.Emulation;

/// <summary>What the emulation of hardware did in a run.</summary>
/// <param name="Refunds">The cores that each container got beyond its budget, for its idle work and its compilers.</param>
/// <param name="DiskOverrunSeconds">The longest time for which the real disk was behind one of the emulated disks.</param>
public sealed record EmulationFacts(IReadOnlyDictionary<string, double> Refunds, double DiskOverrunSeconds);
