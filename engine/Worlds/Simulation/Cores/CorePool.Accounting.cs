using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <content>Counters. They are exact at any instant: running slices count up to the current time.</content>
public sealed partial class CorePool
{
    private long _sharesDone;
    private QueueLength _waiting;

    /// <summary>Pieces of work that wait for a core or for a thread of their process.</summary>
    public int Waiting => _waiting.Now;

    /// <summary>Cores in use.</summary>
    public int Running => _cores.Length - FreeCores;

    /// <summary>Messages and jobs completed so far, including those without a cost. A gang counts once.</summary>
    public long Completed { get; private set; }

    /// <summary>Context switches charged so far.</summary>
    public long ContextSwitches { get; private set; }

    /// <summary>Core time that a node has used so far.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    public Duration BusyTime(int node)
    {
        long busy = _nodes[node].Busy;
        foreach (ref readonly Core core in _cores.AsSpan())
        {
            if (core.Work >= 0 && _table[core.Work].Node == node)
                busy += (_kernel.Now - core.StartedAt).Nanoseconds * (1 + core.Others);
        }
        return new Duration(busy);
    }

    /// <summary>Core time that all nodes have used so far.</summary>
    public Duration BusyTime() => new(Enumerable.Range(0, _nodes.Length).Sum(node => BusyTime(node).Nanoseconds));

    /// <summary>Time for which the container had work but could not run because its quota was spent.</summary>
    public Duration ThrottledTime => _quota?.ThrottledTime ?? Duration.Zero;

    /// <summary>All counters at the current time. The difference between two snapshots covers the time between them.</summary>
    public CoreUsage Snapshot() => new()
    {
        At = _kernel.Now,
        Cores = _settings.Limit,
        Busy = BusyTime(),
        BusyByNode = [.. Enumerable.Range(0, _nodes.Length).Select(BusyTime)],
        WaitedArea = new Duration(_waiting.Area(_kernel.Now)),
        Completed = Completed,
        ContextSwitches = ContextSwitches,
        Throttled = ThrottledTime,
    };

    /// <summary>Checks that all work is done, waiting, in service or dropped. A job that is split counts once itself and once per
    /// share.</summary>
    /// <exception cref="InvariantException">Work is missing or counted twice.</exception>
    public void CheckConservation()
    {
        int queued = ReadyCount;
        foreach (ProcessThreads process in _processes)
            queued += process.Waiting;
        Conservation.Require("pieces of work", entered: _table.Added, done: Completed + _sharesDone, waiting: queued,
            inService: Running - _ganged + _table.Coreless, dropped: _table.Dropped);
        Conservation.RequireEqual("waiting pieces of work", Waiting, queued);
    }

    private void ChangeWaiting(int by) => _waiting.Change(by, _kernel.Now);
}
