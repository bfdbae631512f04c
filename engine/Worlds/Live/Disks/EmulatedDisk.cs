using System.Runtime.InteropServices;
using Aurigraph.Experiment;
using Aurigraph.Live.Time;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Live.Disks;

/// <summary>Makes the threads of a node wait as a <see cref="DiskSchedule"/> says. The amounts are what the real stores and the kernel have
/// counted, so no model of the node enters them. The time that the real disk took is part of the wait.</summary>
internal sealed partial class EmulatedDisk(DiskSchedule schedule) : IEmulatedDisk
{
    private const int PageBytes = 4_096;
    private const int SectorBytes = 512;
    private const int OfThread = 1;
    private const int UsageFields = 18;
    private const int SectorsReadField = 11;

    /// <summary>The longest sleep, after which a thread notices that the run has turned the disk off.</summary>
    private static readonly Duration SleepMax = Duration.FromMilliseconds(500);

    // Each thread of a store belongs to one node, and so to one disk.
    [ThreadStatic]
    private static ThreadState? _thread;

    /// <inheritdoc/>
    public long BusyNanoseconds => schedule.BusyUntil(Now).Nanoseconds;

    private static VirtualTime Now => MonotonicClock.Instance.Now;

    private static ThreadState ThisThread => _thread ??= new ThreadState();

    /// <summary>The disk of a node; null unless it belongs to a live run with emulated hardware.</summary>
    public static EmulatedDisk? Of(ExperimentDefinition experiment, NodeId node, string? runFile) =>
        !experiment.Live.EmulateHardware || runFile is null ? null
        : new(DiskSchedule.All(experiment, runFile).First(disk => disk.Stated.Containers.Any(c => c.Nodes.Contains(node))));

    /// <inheritdoc/>
    public void Read(Action read)
    {
        ThisThread.ReadBegan = Now;
        read();
        if (ThisThread.TakeReadBytes() is > 0 and long bytes && schedule.IsOn)
            Await(schedule.Transfer(ThisThread.ReadBegan, bytes, written: 0));
    }

    /// <inheritdoc/>
    public void LookedUp(LookupCost cost)
    {
        if (cost.DataBlocks + cost.OtherBlocks == 0)
            return;
        // LevelDB counts no blocks, and reads through the page cache.
        long ofKernel = ThisThread.TakeReadBytes();
        long blocks = (cost.DataBlocks + cost.OtherBlocks) ?? (ofKernel / PageBytes);
        // RocksDB's own count leaves out what it reads to open a file.
        if (blocks > 0 && schedule.IsOn)
            Await(schedule.ReadBlocks(ThisThread.ReadBegan, blocks, Math.Max(cost.Bytes ?? 0, ofKernel)));
    }

    /// <inheritdoc/>
    public void Wrote(long bytes) => ThisThread.Written += bytes;

    /// <inheritdoc/>
    public void Synced(long nanoseconds)
    {
        long bytes = ThisThread.TakeWritten();
        if (schedule.IsOn)
            Await(schedule.Sync(Now - new Duration(nanoseconds), bytes));
    }

    /// <inheritdoc/>
    public void EndWrites()
    {
        if (ThisThread.TakeWritten() is > 0 and long bytes && schedule.IsOn)
            Await(schedule.Transfer(Now, read: 0, bytes));
    }

    private void Await(VirtualTime due)
    {
        if (Now > due)
            schedule.NoteOverrun(due, Now);
        while (Now < due && schedule.IsOn)
            PreciseSleep.Until(VirtualTime.Min(due, Now + SleepMax));
    }

    [LibraryImport("libc", EntryPoint = "getrusage")]
    private static partial int ReadUsage(int who, Span<long> fields);

    /// <summary>What a thread has done, but not yet waited for.</summary>
    private sealed class ThreadState
    {
        private long _sectors;

        public VirtualTime ReadBegan { get; set; }

        public long Written { get; set; }

        public long TakeWritten()
        {
            (long written, Written) = (Written, 0);
            return written;
        }

        /// <summary>The bytes that the kernel has read from a device for this thread since the last call; 0 outside Linux.</summary>
        public long TakeReadBytes()
        {
            Span<long> usage = stackalloc long[UsageFields];
            if (!OperatingSystem.IsLinux() || ReadUsage(OfThread, usage) != 0)
                return 0;
            (long before, _sectors) = (_sectors, usage[SectorsReadField]);
            return (_sectors - before) * SectorBytes;
        }
    }
}
