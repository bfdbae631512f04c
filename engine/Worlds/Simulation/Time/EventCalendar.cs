using System.Numerics;

namespace Aurigraph.Simulation.Time;

/// <summary>
/// Events of later instants, ordered by (time, sequence of posting): a calendar queue (R. Brown, 1988) with buckets of a fixed width.
/// <para>Most events are due within milliseconds. They go into a ring of short sorted lists, at constant cost. A timing wheel takes the
/// rest: far timers, and events that find their list or the ring crowded. Events never move between the two.</para>
/// </summary>
internal sealed class EventCalendar
{
    // 16,384 buckets of 512 ns reach 8 ms ahead.
    private const int WidthBits = 9;
    private const int Buckets = 1 << 14;
    private const int ListMax = 6;
    private const int RingMax = 4_096;

    // Slot 0 ends every list. Its time is later than any event.
    private const int End = 0;

    private readonly TimingWheel _overflow = new();
    private readonly ushort[] _heads = new ushort[Buckets];
    private readonly ulong[] _occupied = new ulong[Buckets / 64];
    private PendingEvent[] _slots = new PendingEvent[256];
    private int _usedSlots = 1;
    private int _firstUnused = End;
    private int _inRing;
    private long _ringTime = long.MaxValue;
    private long _takenTime;
    private long _sequence;

    /// <summary>Creates an empty calendar at time zero.</summary>
    public EventCalendar() => _slots[End].Time = long.MaxValue;

    /// <summary>The number of events.</summary>
    public int Count => _inRing + _overflow.Count;

    /// <summary>The time of the first event; <see cref="long.MaxValue"/> when there is none.</summary>
    public long NextTime { get; private set; } = long.MaxValue;

    /// <summary>Adds an event, not before the last one taken and before <see cref="long.MaxValue"/>.</summary>
    /// <exception cref="InvalidOperationException">16 million events are pending already.</exception>
    public void Add(long time, IKernelEvent kernelEvent, long argument)
    {
        NextTime = Math.Min(NextTime, time);
        _sequence++;
        if ((time >> WidthBits) - (_takenTime >> WidthBits) >= Buckets || _inRing == RingMax || !TryList(time, kernelEvent, argument))
            _overflow.Add(time, _sequence, kernelEvent, argument);
    }

    /// <summary>Removes the first event. There must be one.</summary>
    public IKernelEvent Take(out long argument)
    {
        IKernelEvent kernelEvent;
        _takenTime = NextTime;
        int bucket = BucketOf(_ringTime);
        if (_ringTime < _overflow.NextTime
            || (_ringTime == _overflow.NextTime && _slots[_heads[bucket]].Sequence < _overflow.NextSequence()))
            kernelEvent = Unlist(bucket, out argument);
        else
            kernelEvent = _overflow.Take(out argument);
        NextTime = Math.Min(_ringTime, _overflow.NextTime);
        return kernelEvent;
    }

    private static int BucketOf(long time) => (int)(time >> WidthBits) & (Buckets - 1);

    private bool TryList(long time, IKernelEvent kernelEvent, long argument)
    {
        if (_usedSlots == _slots.Length)
            Array.Resize(ref _slots, _usedSlots * 2);
        PendingEvent[] slots = _slots;
        int bucket = BucketOf(time);
        // Most buckets are empty. The bits are more likely to be in the processor's cache than the heads.
        (int before, int after) = (End, End);
        if ((_occupied[bucket >> 6] & (1UL << bucket)) != 0)
            after = _heads[bucket];
        for (int passed = 0; slots[after].Time <= time; passed++)
        {
            if (passed == ListMax)
                return false;
            (before, after) = (after, slots[after].Next);
        }
        int number = _firstUnused == End ? _usedSlots++ : _firstUnused;
        ref PendingEvent slot = ref slots[number];
        _firstUnused = slot.Next;
        (slot.Time, slot.Sequence, slot.KernelEvent, slot.Argument, slot.Next) = (time, _sequence, kernelEvent, argument, after);
        if (before == End)
            _heads[bucket] = (ushort)number;
        else
            slots[before].Next = number;
        _occupied[bucket >> 6] |= 1UL << bucket;
        _ringTime = Math.Min(_ringTime, time);
        _inRing++;
        return true;
    }

    private IKernelEvent Unlist(int bucket, out long argument)
    {
        int number = _heads[bucket];
        ref PendingEvent slot = ref _slots[number];
        IKernelEvent kernelEvent = slot.KernelEvent!;
        argument = slot.Argument;
        int next = _heads[bucket] = (ushort)slot.Next;
        (slot.KernelEvent, slot.Next, _firstUnused) = (null, _firstUnused, number);
        _inRing--;
        if (next == End)
        {
            _occupied[bucket >> 6] &= ~(1UL << bucket);
            if (_inRing > 0)
                next = _heads[NextOccupied(bucket)];
        }
        _ringTime = _slots[next].Time;
        return kernelEvent;
    }

    private int NextOccupied(int from)
    {
        int word = from >> 6;
        ulong bits = _occupied[word] & (ulong.MaxValue << from);
        while (bits == 0)
        {
            word = (word + 1) & ((Buckets / 64) - 1);
            bits = _occupied[word];
        }
        return (word << 6) + BitOperations.TrailingZeroCount(bits);
    }
}
