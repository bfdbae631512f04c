namespace Aurigraph.Testbed.Sessions;

/// <summary>The counters of all processors of a machine, also of those that this process may not use, in ticks.</summary>
/// <param name="Used">By programs. Interrupts come from the run's own network and disk, and do not count.</param>
/// <param name="Stolen">By the host of a virtual machine.</param>
/// <param name="All">Idle ones too.</param>
/// <param name="Processors">The number of processors.</param>
internal sealed record ProcessorTicks(long Used, long Stolen, long All, int Processors);
