using Aurigraph.Storage.Faults;

namespace Aurigraph.Live.Disks;

/// <summary>Adds up how long the disk of a node was busy. Syncs and reads overlap, so between two readings only the longest of their waits
/// counts. An emulated disk knows its own time. Not thread-safe.</summary>
/// <param name="disk">The way to the disk; null outside live runs, where only syncs count.</param>
internal sealed class DiskBusyTime(DiskGate? disk)
{
    // A node that restarts begins at 0 again, although its emulated disk goes on.
    private readonly long _emulatedBefore = disk?.Emulated?.BusyNanoseconds ?? 0;
    private long[] _waits = [];
    private long _busy;

    /// <summary>The time so far, in nanoseconds. It never falls.</summary>
    /// <param name="syncing">The time so far in which a sync was running.</param>
    public long Read(long syncing)
    {
        if (disk?.Emulated is { } emulated)
            return _busy = Math.Max(_busy, emulated.BusyNanoseconds - _emulatedBefore);
        long[] waits = [syncing, .. disk?.ReadWaits ?? []];
        _busy += waits.Select((wait, i) => wait - _waits.ElementAtOrDefault(i)).Max();
        _waits = waits;
        return _busy;
    }
}
