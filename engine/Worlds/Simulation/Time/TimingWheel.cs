using System.Numerics;

namespace Aurigraph.Simulation.Time;

/// <summary>A hierarchical timing wheel (Varghese and Lauck, 1987) that is exact to the nanosecond. An event waits on the level of the
/// highest digit in which its time differs from that of the last event taken, and moves down as that time comes closer. Events of one
/// instant keep their order. The number of steps does not depend on the number of events.</summary>
internal sealed class TimingWheel
{
    private const int DigitBits = 6;
    private const int Levels = 11;
    private const int EventsMax = 1 << 24;
    private const int End = -1;

    private readonly Slot[] _slots = new Slot[Levels << DigitBits];
    private readonly ulong[] _occupied = new ulong[Levels];
    private PendingEvent[] _entries = new PendingEvent[64];
    private int _firstUnused = End;
    private long _takenTime;

    /// <summary>The number of events.</summary>
    public int Count { get; private set; }

    /// <summary>The time of the first event; <see cref="long.MaxValue"/> when there is none.</summary>
    public long NextTime { get; private set; } = long.MaxValue;

    /// <summary>Adds an event, not before the last one taken.</summary>
    /// <exception cref="InvalidOperationException">16 million events are pending already.</exception>
    public void Add(long time, long sequence, IKernelEvent kernelEvent, long argument)
    {
        if (Count == EventsMax)
            throw new InvalidOperationException($"{Count} events are pending: something posts events without limit.");
        if (Count == _entries.Length)
            Array.Resize(ref _entries, Count * 2);
        int number = _firstUnused == End ? Count : _firstUnused;
        ref PendingEvent entry = ref _entries[number];
        if (_firstUnused != End)
            _firstUnused = entry.Next;
        (entry.Time, entry.Sequence, entry.KernelEvent, entry.Argument) = (time, sequence, kernelEvent, argument);
        Count++;
        NextTime = Math.Min(NextTime, time);
        Place(number);
    }

    /// <summary>Returns the sequence number of the first event. No earlier event may be added afterwards.</summary>
    public long NextSequence() => _entries[_slots[Advance()].First].Sequence;

    /// <summary>Removes the first event. There must be one.</summary>
    public IKernelEvent Take(out long argument)
    {
        int place = PlaceOf(NextTime);
        if (_slots[place].First != _slots[place].Last)
            place = Advance();
        int number = _slots[place].First;
        ref PendingEvent entry = ref _entries[number];
        (_takenTime, IKernelEvent kernelEvent, argument) = (entry.Time, entry.KernelEvent!, entry.Argument);
        _slots[place].First = entry.Next;
        (entry.KernelEvent, entry.Next, _firstUnused) = (null, _firstUnused, number);
        Count--;
        if (_slots[place].First == End)
        {
            _occupied[place >> DigitBits] &= ~(1UL << place);
            NextTime = Count == 0 ? long.MaxValue : Earliest();
        }
        return kernelEvent;
    }

    /// <summary>Moves the first events down to the lowest level, and returns their place.</summary>
    private int Advance()
    {
        int place = PlaceOf(NextTime);
        _takenTime = NextTime;
        if (place >> DigitBits == 0)
            return place;
        _occupied[place >> DigitBits] &= ~(1UL << place);
        for (int number = _slots[place].First, next; number != End; number = next)
        {
            next = _entries[number].Next;
            Place(number);
        }
        return PlaceOf(NextTime);
    }

    private long Earliest()
    {
        int level = 0;
        while (_occupied[level] == 0)
            level++;
        return _slots[(level << DigitBits) + BitOperations.TrailingZeroCount(_occupied[level])].Earliest;
    }

    private int PlaceOf(long time)
    {
        int level = BitOperations.Log2((ulong)(time ^ _takenTime)) / DigitBits;
        return (level << DigitBits) + ((int)(time >> (level * DigitBits)) & ((1 << DigitBits) - 1));
    }

    private void Place(int number)
    {
        long time = _entries[number].Time;
        _entries[number].Next = End;
        int place = PlaceOf(time);
        ref Slot slot = ref _slots[place];
        if ((_occupied[place >> DigitBits] & (1UL << place)) == 0)
            (slot.First, slot.Earliest) = (number, time);
        else
            (_entries[slot.Last].Next, slot.Earliest) = (number, Math.Min(slot.Earliest, time));
        slot.Last = number;
        _occupied[place >> DigitBits] |= 1UL << place;
    }

    /// <summary>A list of events in the order of their arrival.</summary>
    private record struct Slot(int First, int Last, long Earliest);
}
