using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>A core of a <see cref="CorePool"/> and the slice of work that it runs.</summary>
internal struct Core
{
    /// <summary>The slot of the work; negative when the core is idle.</summary>
    public int Work;

    /// <summary>The number of slices that the core has begun. An event for an earlier slice has no effect.</summary>
    public long Slice;

    /// <summary>When the slice began.</summary>
    public VirtualTime StartedAt;

    /// <summary>The length of the slice in nanoseconds, including the context switch.</summary>
    public long Length;

    /// <summary>The context switch at the beginning of the slice, in nanoseconds.</summary>
    public long Overhead;

    /// <summary>The part of the work's cost that the slice pays, in nanoseconds at full speed.</summary>
    public long Paid;

    /// <summary>The serial number of the work that the core did last.</summary>
    public long LastSerial;

    /// <summary>The hardware thread that the host granted; negative without a host.</summary>
    public int Thread;

    /// <summary>How many further cores run equal slices as a gang with this one.</summary>
    public int Others;

    /// <summary>Begins a slice: the rest of the work, or a quantum.</summary>
    /// <param name="slot">The slot of the work.</param>
    /// <param name="work">The work.</param>
    /// <param name="now">The current time.</param>
    /// <param name="quantum">The longest slice without the context switch, in nanoseconds.</param>
    /// <param name="speed">1 for full speed; at 0.25 the work takes four times as long.</param>
    /// <param name="overhead">The cost of a context switch in nanoseconds; 0 if there is none.</param>
    public void Begin(int slot, ref Work work, VirtualTime now, long quantum, double speed, long overhead)
    {
        Length = speed == 1 ? work.Remaining : Math.Max(1, (long)Math.Round(work.Remaining / speed));
        Paid = work.Remaining;
        if (Length > quantum)
        {
            Length = quantum;
            Paid = speed == 1 ? quantum : Math.Clamp((long)Math.Round(quantum * speed), 1, work.Remaining);
        }
        Overhead = overhead;
        Length += overhead;
        Work = slot;
        Slice++;
        StartedAt = now;
        LastSerial = work.Serial;
    }
}
