using Aurigraph.Simulation.Time;

namespace Aurigraph.Benchmarks.Speed;

/// <summary>
/// A 4-ary heap of events, ordered by (time, sequence of posting). The heap moves only 16-byte keys without references: four
/// fit into a cache line, and copying them needs no write barrier. The event itself stays in the slot that its key names.
/// </summary>
internal sealed class EventHeap
{
    private const int SlotBits = 24;
    private const long SlotMask = (1L << SlotBits) - 1;

    private Key[] _keys = new Key[256];
    private Slot[] _slots = new Slot[256];
    private int _usedSlots;
    private int _firstUnused = -1;

    /// <summary>Events in the heap.</summary>
    public int Count { get; private set; }

    /// <summary>The time of the first event; <see cref="long.MaxValue"/> when the heap is empty.</summary>
    public long NextTime { get; private set; } = long.MaxValue;

    /// <summary>Adds an event. Sequence numbers must rise from call to call.</summary>
    /// <exception cref="InvalidOperationException">16 million events are pending already.</exception>
    public void Add(long time, long sequence, IKernelEvent kernelEvent, long argument)
    {
        if (Count == _keys.Length)
            Grow();
        int slot = Store(kernelEvent, argument);
        Key[] keys = _keys;
        int hole = Count++;
        while (hole > 0)
        {
            int parent = (hole - 1) >> 2;
            // The new event has the highest sequence number, so it moves ahead of later times only.
            if (keys[parent].Time <= time)
                break;
            keys[hole] = keys[parent];
            hole = parent;
        }
        // 39 bits for the sequence number: 5 x 10^11 events.
        keys[hole] = new Key(time, checked(sequence * (SlotMask + 1)) | (uint)slot);
        NextTime = keys[0].Time;
    }

    /// <summary>Removes the first event. The heap must not be empty.</summary>
    public IKernelEvent Take(out long argument)
    {
        Key[] keys = _keys;
        int slot = (int)(keys[0].Order & SlotMask);
        ref Slot taken = ref _slots[slot];
        IKernelEvent kernelEvent = taken.KernelEvent!;
        argument = taken.Argument;
        taken.KernelEvent = null;
        taken.Argument = _firstUnused;
        _firstUnused = slot;
        int count = --Count;
        if (count > 0)
            SiftDown(keys.AsSpan(0, count), keys[count]);
        NextTime = count > 0 ? keys[0].Time : long.MaxValue;
        return kernelEvent;
    }

    private static void SiftDown(Span<Key> keys, Key last)
    {
        int hole = 0;
        while (true)
        {
            int child = (hole << 2) + 1;
            if (child >= keys.Length)
                break;
            int smallest = child;
            Key best = keys[child];
            int end = Math.Min(child + 4, keys.Length);
            for (int other = child + 1; other < end; other++)
            {
                if (keys[other].Precedes(best))
                {
                    smallest = other;
                    best = keys[other];
                }
            }
            if (!best.Precedes(last))
                break;
            keys[hole] = best;
            hole = smallest;
        }
        keys[hole] = last;
    }

    private int Store(IKernelEvent kernelEvent, long argument)
    {
        int slot = _firstUnused;
        if (slot >= 0)
            _firstUnused = (int)_slots[slot].Argument;
        else
            slot = _usedSlots++;
        _slots[slot].KernelEvent = kernelEvent;
        _slots[slot].Argument = argument;
        return slot;
    }

    private void Grow()
    {
        if (Count > SlotMask)
            throw new InvalidOperationException($"{Count} events are pending: something posts events without limit.");
        Array.Resize(ref _keys, Count * 2);
        Array.Resize(ref _slots, Count * 2);
    }

    /// <summary>The sort key: time, then sequence. The low bits of Order hold the slot.</summary>
    private readonly record struct Key(long Time, long Order)
    {
        public bool Precedes(Key other) => Time < other.Time || (Time == other.Time && Order < other.Order);
    }

    /// <summary>A pending event. In an unused slot, Argument is the index of the next unused slot.</summary>
    private struct Slot
    {
        public IKernelEvent? KernelEvent;
        public long Argument;
    }
}
