using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Threads;

namespace Aurigraph.Simulation.Storage;

/// <summary>The models that give the stores of one node their times, at both levels of detail.</summary>
/// <param name="Disk">The disk.</param>
/// <param name="OnDisk">Index of the node among those that share the disk, from 0.</param>
/// <param name="LogWriter">The thread that writes the log; null if writes go to the disk at once and cost no CPU time.</param>
/// <param name="ArchiveWriter">The same for the archive.</param>
/// <param name="State">The model of the state store.</param>
/// <param name="LogReader">The thread that reads the log.</param>
internal sealed record StoreHardware(
    VirtualDisk Disk, int OnDisk, WriterThread? LogWriter, WriterThread? ArchiveWriter, VirtualStateStore State, LogReader LogReader);
