using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>The threads of one process, and its work that waits for something other than a core.</summary>
internal sealed class ProcessThreads
{
    private readonly WorkTable _table;
    private WorkQueue[]? _held;

    public ProcessThreads(WorkTable table)
    {
        Parked = new WorkQueue(table);
        _table = table;
    }

    /// <summary>Jobs that wait for a thread.</summary>
    public WorkQueue Parked { get; }

    /// <summary>Work that waits for the end of a pause, by class.</summary>
    public WorkQueue[] Held => _held ??= [new(_table), new(_table), new(_table)];

    /// <summary>Number of pauses that overlap now.</summary>
    public int Pauses { get; set; }

    /// <summary>Whether the process is paused.</summary>
    public bool IsPaused => Pauses > 0;

    /// <summary>When its latest pause began.</summary>
    public VirtualTime PausedAt { get; set; }

    /// <summary>The length of all pauses that have ended.</summary>
    public Duration Paused { get; set; }

    /// <summary>Threads that have a job.</summary>
    public int Used { get; set; }

    /// <summary>The number of pieces of work in these queues.</summary>
    public int Waiting => Parked.Count + (_held?.Sum(queue => queue.Count) ?? 0);
}
