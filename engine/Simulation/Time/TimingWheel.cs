using System.Numerics;

namespace Aurigraph.Simulation.Time;

/// <summary>A hierarchical timing wheel (Varghese and Lauck, 1987) that is exact to the nanosecond. An event waits on the level of the
/// highest digit in which its time differs from that of the last event taken, and moves down as that time comes closer. Events of one
/// instant keep their order. The cost does not depend on the number of events.</summary>
internal sealed class TimingWheel
{
    private const int DigitBits = 6;
    private const int Levels = 11;
    private const int EventsMax = 1 << 24;

    private readonly Slot[] _slots = new Slot[Levels << DigitBits];
    private readonly ulong[] _occupied = new ulong[Levels];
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
        Count++;
        NextTime = Math.Min(NextTime, time);
        Place(new Entry(time, sequence, kernelEvent, argument));
    }

    /// <summary>Returns the sequence number of the first event. No earlier event may be added afterwards.</summary>
    public long NextSequence() => _slots[Advance()].Entries!.Peek().Sequence;

    /// <summary>Removes the first event. There must be one.</summary>
    public IKernelEvent Take(out long argument)
    {
        int place = PlaceOf(NextTime);
        if (_slots[place].Entries!.Count > 1)
            place = Advance();
        Queue<Entry> entries = _slots[place].Entries!;
        (_takenTime, _, IKernelEvent kernelEvent, argument) = entries.Dequeue();
        Count--;
        if (entries.Count == 0)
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
        while (_slots[place].Entries!.TryDequeue(out Entry entry))
            Place(entry);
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

    private void Place(in Entry entry)
    {
        int place = PlaceOf(entry.Time);
        ref Slot slot = ref _slots[place];
        slot.Entries ??= new Queue<Entry>();
        slot.Earliest = slot.Entries.Count == 0 ? entry.Time : Math.Min(slot.Earliest, entry.Time);
        slot.Entries.Enqueue(entry);
        _occupied[place >> DigitBits] |= 1UL << place;
    }

    private readonly record struct Entry(long Time, long Sequence, IKernelEvent KernelEvent, long Argument);

    private record struct Slot(Queue<Entry>? Entries, long Earliest);
}
