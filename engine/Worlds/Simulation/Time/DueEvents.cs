using System.Runtime.CompilerServices;

namespace Aurigraph.Simulation.Time;

/// <summary>A FIFO queue of the events that are due now, as a ring buffer that doubles when full.</summary>
internal sealed class DueEvents
{
    private Entry[] _entries = new Entry[256];
    private int _head;

    /// <summary>Events in the queue.</summary>
    public int Count { get; private set; }

    /// <summary>Appends an event.</summary>
    public void Add(IKernelEvent kernelEvent, long argument)
    {
        if (Count == _entries.Length)
            Grow();
        Entry[] entries = _entries;
        ref Entry entry = ref entries[(_head + Count++) & (entries.Length - 1)];
        entry.KernelEvent = kernelEvent;
        entry.Argument = argument;
    }

    /// <summary>Removes the first event. The ring must not be empty.</summary>
    public IKernelEvent Take(out long argument)
    {
        Entry[] entries = _entries;
        ref Entry entry = ref entries[_head];
        IKernelEvent kernelEvent = entry.KernelEvent!;
        argument = entry.Argument;
        entry.KernelEvent = null;
        _head = --Count == 0 ? 0 : (_head + 1) & (entries.Length - 1);
        return kernelEvent;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Grow()
    {
        var larger = new Entry[_entries.Length * 2];
        int tail = _entries.Length - _head;
        Array.Copy(_entries, _head, larger, 0, tail);
        Array.Copy(_entries, 0, larger, tail, _head);
        _entries = larger;
        _head = 0;
    }

    private struct Entry
    {
        public IKernelEvent? KernelEvent;
        public long Argument;
    }
}
