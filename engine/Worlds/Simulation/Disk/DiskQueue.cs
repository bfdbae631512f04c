namespace Aurigraph.Simulation.Disk;

/// <summary>A FIFO queue of operations, linked through the operations themselves.</summary>
internal struct DiskQueue
{
    private DiskOperation? _last;

    /// <summary>The first operation; null if there is none.</summary>
    public DiskOperation? First { get; private set; }

    /// <summary>The number of operations.</summary>
    public int Count { get; private set; }

    /// <summary>Appends an operation that is in no queue.</summary>
    public void Add(DiskOperation operation)
    {
        if (Count++ == 0)
            First = operation;
        else
            _last!.Next = operation;
        _last = operation;
    }

    /// <summary>Removes the first operation. There must be one.</summary>
    public DiskOperation Take()
    {
        DiskOperation first = First!;
        (First, first.Next) = (first.Next, null);
        Count--;
        return first;
    }

    /// <summary>Removes the operations that meet a condition, and returns them. Both queues keep their order.</summary>
    public DiskQueue TakeAll(Func<DiskOperation, bool> condition)
    {
        DiskQueue taken = default;
        for (int left = Count; left > 0; left--)
        {
            DiskOperation operation = Take();
            if (condition(operation))
                taken.Add(operation);
            else
                Add(operation);
        }
        return taken;
    }
}
