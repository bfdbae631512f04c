using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Cores;

/// <summary>All work of a pool in one array. Slots are reused, so new work allocates nothing.</summary>
internal sealed class WorkTable
{
    private Work[] _slots = new Work[4];
    private int _used;
    private int _firstUnused = -1;
    private long _serial;

    /// <summary>The number of pieces of work added so far.</summary>
    public long Added => _serial;

    /// <summary>The number of pieces of work dropped so far.</summary>
    public long Dropped { get; private set; }

    /// <summary>Pieces of work that need no core themselves: work without a cost that completes now, and jobs whose shares run
    /// instead.</summary>
    public int Coreless { get; private set; }

    /// <summary>The work in a slot. The reference is valid until the next <see cref="Add"/>.</summary>
    public ref Work this[int slot] => ref _slots[slot];

    /// <summary>Reserves a slot for new work, whose cost is in nanoseconds.</summary>
    public int Add(CoreClass coreClass, int node, long cost, IKernelEvent? completion, long argument)
    {
        int slot = _firstUnused;
        if (slot >= 0)
        {
            _firstUnused = _slots[slot].Next;
        }
        else
        {
            if (_used == _slots.Length)
                Array.Resize(ref _slots, _used * 2);
            slot = _used++;
        }
        ref Work work = ref _slots[slot];
        (work.Class, work.Node, work.Remaining, work.Completion, work.Argument) = (coreClass, node, cost, completion, argument);
        work.Serial = ++_serial;
        work.Next = -1;
        work.Job = -1;
        work.WasPreempted = work.IsPause = false;
        return slot;
    }

    /// <summary>Marks work that needs no core itself.</summary>
    /// <param name="slot">The slot of the work.</param>
    /// <param name="state">Free or Shared.</param>
    public void MarkCoreless(int slot, WorkState state)
    {
        _slots[slot].State = state;
        Coreless++;
    }

    /// <summary>Cancels the work of a node that needs no core. Work without a cost keeps its slot until its pending event
    /// fires.</summary>
    public void CancelCoreless(int node)
    {
        for (int slot = 0; slot < _used; slot++)
        {
            ref Work work = ref _slots[slot];
            if (work.Node != node)
                continue;
            if (work.State == WorkState.Shared)
                Drop(slot);
            else if (work.State == WorkState.Free)
                work.Completion = null;
        }
    }

    /// <summary>Frees the slot of work that was cancelled.</summary>
    public void Drop(int slot)
    {
        Dropped++;
        Remove(slot);
    }

    /// <summary>Frees the slot of work that is done.</summary>
    public void Remove(int slot)
    {
        ref Work work = ref _slots[slot];
        if (work.State is WorkState.Free or WorkState.Shared)
            Coreless--;
        work.Completion = null;
        work.State = WorkState.None;
        work.Next = _firstUnused;
        _firstUnused = slot;
    }
}
