using Aurigraph.Experiment;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Units;

namespace Aurigraph.Live.Disks;

/// <summary>Decides when the requests to one emulated disk complete. All processes of a run share its state.</summary>
/// <remarks>It is the device that a scenario describes. Reads and writes share its time, which the kernel's separate budgets for them
/// cannot express. Reads and unsynced writes wait for all earlier work. A sync waits only for one turn of that work, and syncs that wait
/// together become one. Two processes that sync at the same instant may miss that saving, but no booked time is ever lost.</remarks>
/// <param name="table">Holds the state.</param>
/// <param name="number">The number of the disk in the table.</param>
/// <param name="stated">The disk.</param>
/// <param name="slowdown">Multiplies all its times; at least 1.</param>
internal sealed class DiskSchedule(LineTable table, int number, StatedDisk stated, double slowdown)
{
    private enum Cell
    {
        IsOn,
        End,
        Booked,
        Turn,
        SyncStart,
        SyncEnd,
        Overrun,
        OverrunEnd,
        Count,
    }

    /// <summary>The disk.</summary>
    public StatedDisk Stated => stated;

    /// <summary>Whether requests take time. The run turns that on when the nodes have started, and off before they stop.</summary>
    public bool IsOn
    {
        get => Read(Cell.IsOn) != 0;
        set => table.Write(At(Cell.IsOn), value ? 1 : 0);
    }

    /// <summary>The time in which a request still waited for the real disk, although this one had completed it.</summary>
    public Duration Overrun => new(Read(Cell.Overrun));

    /// <summary>Opens the schedules of all disks of a run.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="runFile">The scenario file of the run, or a file that differs only in its extension; null to share nothing.</param>
    public static DiskSchedule[] All(ExperimentDefinition experiment, string? runFile)
    {
        StatedDisk[] disks = [.. StatedDisk.All(experiment)];
        var shared = new LineTable(disks.Length * (long)Cell.Count, Path.ChangeExtension(runFile, "disks"));
        return [.. disks.Select((disk, index) => new DiskSchedule(shared, index, disk, experiment.Live.HardwareSlowdown))];
    }

    /// <summary>The time for which the disk has been busy until an instant.</summary>
    public Duration BusyUntil(VirtualTime now) => new(Read(Cell.Booked) - Math.Max(0, Read(Cell.End) - now.Nanoseconds));

    /// <summary>Books scattered blocks, which a thread reads one after the other. Returns when the last one arrives.</summary>
    public VirtualTime ReadBlocks(VirtualTime began, long blocks, long bytes)
    {
        VirtualTime served = Queue(began, blocks * stated.Speed.SecondsPerRead((double)bytes / blocks), bytes);
        return VirtualTime.Max(served, began + Slowed(blocks * stated.Speed.ReadLatency.Seconds));
    }

    /// <summary>Books consecutive bytes that are read, or written without a sync. Returns when the last one has passed.</summary>
    public VirtualTime Transfer(VirtualTime began, long read, long written) =>
        Queue(began, (read / stated.Speed.Reads.BytesPerSecond) + (written / stated.Speed.Writes.BytesPerSecond), read + written);

    /// <summary>Books bytes with their sync. Returns when they are durable.</summary>
    public VirtualTime Sync(VirtualTime began, long bytes)
    {
        long start = Read(Cell.SyncStart);
        Duration time = Slowed(bytes / stated.Speed.Writes.BytesPerSecond);
        bool joinsWaitingSync = start > began.Nanoseconds;
        if (!joinsWaitingSync)
        {
            start = NextTurn(began.Nanoseconds);
            table.Write(At(Cell.SyncStart), start);
            time += Slowed(stated.Speed.SyncLatency.Seconds);
        }
        Book(began, time);
        return new VirtualTime(table.Advance(At(Cell.SyncEnd), start, time.Nanoseconds));
    }

    /// <summary>The real disk completed a request only after it was due. Overlapping times count once.</summary>
    public void NoteOverrun(VirtualTime due, VirtualTime now)
    {
        long uncounted = now.Nanoseconds - Math.Max(due.Nanoseconds, Read(Cell.OverrunEnd));
        table.Advance(At(Cell.OverrunEnd), now.Nanoseconds, 0);
        table.Advance(At(Cell.Overrun), 0, Math.Max(0, uncounted));
    }

    /// <summary>Other work gets a whole turn between two syncs. Its turns are taken to be as long as the one booked last.</summary>
    private long NextTurn(long now)
    {
        (long lastSyncEnd, long turn) = (Read(Cell.SyncEnd), Math.Max(1, Read(Cell.Turn)));
        long free = Math.Max(now, lastSyncEnd);
        long restOfTurn = turn - ((free - lastSyncEnd) % turn);
        return free + Math.Clamp(Read(Cell.End) - free, 0, restOfTurn);
    }

    private VirtualTime Queue(VirtualTime began, double seconds, long bytes)
    {
        double turns = Math.Max(1, Math.Ceiling((double)bytes / Granularity.DiskChunkBytes));
        table.Write(At(Cell.Turn), Slowed(seconds / turns).Nanoseconds);
        return Book(began, Slowed(seconds));
    }

    /// <summary>The end moves first, so that <see cref="BusyUntil"/> never counts work that is still to come.</summary>
    private VirtualTime Book(VirtualTime began, Duration time)
    {
        long end = table.Advance(At(Cell.End), began.Nanoseconds, time.Nanoseconds);
        table.Advance(At(Cell.Booked), 0, time.Nanoseconds);
        return new VirtualTime(end);
    }

    private Duration Slowed(double seconds) => Duration.FromSeconds(seconds * slowdown);

    private long Read(Cell cell) => table.Read(At(cell));

    private long At(Cell cell) => (number * (long)Cell.Count) + (long)cell;
}
