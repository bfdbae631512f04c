namespace Aurigraph.Simulation.Cores;

/// <summary>A FIFO queue of work, linked through the slots of a <see cref="WorkTable"/>.</summary>
internal sealed class WorkQueue
{
    private readonly WorkTable _table;
    private int _head = -1;
    private int _tail = -1;

    public WorkQueue(WorkTable table) => _table = table;

    public int Count { get; private set; }

    /// <summary>Appends work.</summary>
    public void Add(int slot)
    {
        _table[slot].Next = -1;
        if (_tail < 0)
            _head = slot;
        else
            _table[_tail].Next = slot;
        _tail = slot;
        Count++;
    }

    /// <summary>Puts work at the front.</summary>
    public void AddFirst(int slot)
    {
        _table[slot].Next = _head;
        _head = slot;
        if (_tail < 0)
            _tail = slot;
        Count++;
    }

    /// <summary>Removes the first work. The queue must not be empty.</summary>
    public int Take()
    {
        int slot = _head;
        _head = _table[slot].Next;
        if (_head < 0)
            _tail = -1;
        Count--;
        return slot;
    }

    /// <summary>Drops all work of a node. The rest keeps its order.</summary>
    /// <returns>The number of pieces dropped.</returns>
    public int DropNode(int node)
    {
        int before = Count;
        for (int i = 0; i < before; i++)
        {
            int slot = Take();
            if (_table[slot].Node == node)
                _table.Drop(slot);
            else
                Add(slot);
        }
        return before - Count;
    }
}
