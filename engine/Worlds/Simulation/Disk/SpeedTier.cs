using System.Runtime.CompilerServices;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Disk;

/// <summary>The operations of all nodes that use a <see cref="VirtualDisk"/> at one speed.</summary>
/// <param name="factor">The speed, in (0, 1].</param>
internal sealed class SpeedTier(double factor)
{
    private const int Kinds = 3;

    private InlineArray3<DiskQueue> _queues;
    private DiskQueue _held;
    private DiskTraffic _served;

    /// <summary>The speed; 1 is full speed.</summary>
    public double Factor { get; } = factor;

    /// <summary>The waiting operations, by <see cref="DiskTraffic"/>.</summary>
    public Span<DiskQueue> Queues => _queues;

    /// <summary>Operations that have left the device, and need more time at this speed. Meanwhile the tier starts nothing.</summary>
    public ref DiskQueue Held => ref _held;

    /// <summary>When the held operations are done; meaningless if there are none.</summary>
    public VirtualTime HeldUntil { get; set; }

    /// <summary>Whether an operation that leaves the device now has to be held.</summary>
    public bool HoldsBack => Factor < 1 || _held.Count > 0;

    /// <summary>The number of waiting operations.</summary>
    public int Waiting => _queues[0].Count + _queues[1].Count + _queues[2].Count;

    /// <summary>Whether a group of durable writes has begun, and parts of it still wait. They go before all other traffic.</summary>
    public bool IsInGroup => FirstDurable is { HasSync: true };

    private DiskOperation? FirstDurable => _queues[(int)DiskTraffic.Durable].First;

    /// <summary>The kind of traffic whose turn it is; null if nothing waits or the tier is occupied.</summary>
    public DiskTraffic? Next
    {
        get
        {
            if (IsInGroup && _held.Count == 0)
                return DiskTraffic.Durable;
            for (int turn = 1; turn <= Kinds && _held.Count == 0; turn++)
            {
                int kind = ((int)_served + turn) % Kinds;
                if (_queues[kind].Count > 0)
                    return (DiskTraffic)kind;
            }
            return null;
        }
    }

    /// <summary>Uses the turn of a kind of traffic: moves its oldest operations, up to a number, to another queue.</summary>
    public void Take(DiskTraffic traffic, int most, ref DiskQueue into)
    {
        _served = traffic;
        ref DiskQueue queue = ref _queues[(int)traffic];
        for (int left = Math.Min(most, queue.Count); left > 0; left--)
            into.Add(queue.Take());
    }

    /// <summary>Makes the waiting durable writes a group that shares one sync, and moves its first part to another queue. A group with
    /// slices has only one part, because slices are sized so that a small write waits for those in its own group.</summary>
    public void BeginGroup(long chunk, ref DiskQueue into)
    {
        bool hasSlices = false;
        for (DiskOperation? write = FirstDurable; write is not null; write = write.Next)
            (write.HasSync, hasSlices) = (false, hasSlices || write.Slice < long.MaxValue);
        TakePartOfGroup(hasSlices ? long.MaxValue : chunk, ref into);
        for (DiskOperation? write = FirstDurable; write is not null; write = write.Next)
            write.HasSync = true;
    }

    /// <summary>Moves the next part of the group to another queue. The device takes the bytes in order, so each writer is done on its own.
    /// To save events, writers that fit into one chunk end together.</summary>
    public void TakePartOfGroup(long chunk, ref DiskQueue into)
    {
        DiskOperation last = FirstDurable!;
        (int count, long room) = (1, chunk - last.Remaining);
        for (; last.Next is { } next && next.HasSync == last.HasSync; last = next)
        {
            if (next.Remaining > room && (next.Node != last.Node || next.Work != last.Work))
                break;
            (count, room) = (count + 1, room - next.Remaining);
        }
        Take(DiskTraffic.Durable, count, ref into);
    }
}
