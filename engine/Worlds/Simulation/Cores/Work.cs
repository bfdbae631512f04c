using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Cores;

/// <summary>A piece of work for one core: a message, or one thread's share of a job. A job that is split over threads also has an entry of
/// its own.</summary>
internal struct Work
{
    /// <summary>Fires when the cost has been paid; null for cancelled work and for shares of a job.</summary>
    public IKernelEvent? Completion;

    /// <summary>Passed to the completion.</summary>
    public long Argument;

    /// <summary>Core time left to pay at full speed, in nanoseconds.</summary>
    public long Remaining;

    /// <summary>Unique in the pool. Shows whether a core continues with the work it did last.</summary>
    public long Serial;

    /// <summary>The node that is charged.</summary>
    public int Node;

    /// <summary>The slot of the job that this is a share of; negative for other work.</summary>
    public int Job;

    /// <summary>For a split job, the number of unfinished shares.</summary>
    public int OpenShares;

    /// <summary>The next slot in the queue; negative at its end.</summary>
    public int Next;

    /// <summary>The priority class.</summary>
    public CoreClass Class;

    /// <summary>The current state.</summary>
    public WorkState State;

    /// <summary>Whether the work was interrupted before it was done.</summary>
    public bool WasPreempted;

    /// <summary>Whether its process is paused for this work, which therefore runs during the pause.</summary>
    public bool IsPause;
}

/// <summary>States of a piece of work.</summary>
internal enum WorkState : byte
{
    /// <summary>The slot is unused.</summary>
    None,

    /// <summary>The work has no cost and completes now.</summary>
    Free,

    /// <summary>The work waits for a core.</summary>
    Ready,

    /// <summary>The work waits for a thread of its process.</summary>
    Parked,

    /// <summary>The work runs on a core.</summary>
    Running,

    /// <summary>The job is split into shares, which have states of their own.</summary>
    Shared,
}
