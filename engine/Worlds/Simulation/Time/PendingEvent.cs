namespace Aurigraph.Simulation.Time;

/// <summary>An event in a queue. Queues link these by their places in one array and reuse them, so posting allocates nothing.</summary>
internal struct PendingEvent
{
    /// <summary>When it fires, in nanoseconds.</summary>
    public long Time;

    /// <summary>Orders the events of one instant.</summary>
    public long Sequence;

    /// <summary>What fires; null while the place is unused.</summary>
    public IKernelEvent? KernelEvent;

    /// <summary>Passed to the event.</summary>
    public long Argument;

    /// <summary>The place of the next event in the same list, or the next unused place.</summary>
    public int Next;
}
