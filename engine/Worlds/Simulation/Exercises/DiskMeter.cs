using Aurigraph.Storage.Faults;
using Aurigraph.Storage.States;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Stands in for the emulated disk of a live run, and adds up what the stores report to it.</summary>
internal sealed class DiskMeter : IEmulatedDisk
{
    /// <summary>The bytes that were written.</summary>
    public long Bytes { get; private set; }

    /// <summary>The number of syncs.</summary>
    public long Syncs { get; private set; }

    /// <summary>The number of groups of writes.</summary>
    public long Groups { get; private set; }

    /// <summary>The number of groups of lookups.</summary>
    public long Lookups { get; private set; }

    /// <inheritdoc/>
    public long BusyNanoseconds { get; private set; }

    /// <inheritdoc/>
    public void Read(Action read) => read();

    /// <inheritdoc/>
    public void LookedUp(LookupCost cost) => Lookups++;

    /// <inheritdoc/>
    public void Wrote(long bytes) => Bytes += bytes;

    /// <inheritdoc/>
    public void Synced(long nanoseconds) => (Syncs, BusyNanoseconds) = (Syncs + 1, BusyNanoseconds + nanoseconds);

    /// <inheritdoc/>
    public void EndWrites() => Groups++;
}
