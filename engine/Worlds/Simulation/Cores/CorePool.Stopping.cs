using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <content>Interrupts work: crashes, spent quotas and pauses.</content>
public sealed partial class CorePool
{
    /// <summary>Cancels all queued and running work of a node that crashed. None of its completions fires. Core time used so far stays
    /// charged.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    public void Cancel(int node)
    {
        Disband();
        ProcessThreads process = _nodes[node].Process;
        for (int i = 0; i < _ready.Length; i++)
        {
            int removed = _ready[i].DropNode(node) + process.Held[i].DropNode(node);
            ChangeWaiting(-removed);
            if (i == (int)CoreClass.Job)
                process.Used -= removed;
        }
        ChangeWaiting(-process.Parked.DropNode(node));
        for (int i = 0; i < _cores.Length; i++)
        {
            if (_cores[i].Work >= 0 && _table[_cores[i].Work].Node == node)
                Abandon(i, process);
        }
        _table.CancelCoreless(node);
        while (process.Used < _threads && process.Parked.Count > 0)
            AdmitParked(process);
        Dispatch();
    }

    /// <summary>The process of a node. Both are indices within the container, from 0.</summary>
    public int ProcessOf(int node) => _settings.ProcessOfNode[node];

    /// <summary>Pauses a process: its nodes run nothing until <see cref="Resume"/>. Running work is interrupted and keeps its progress.
    /// Work submitted during the pause waits, even if it has no cost. If pauses overlap, the process resumes after the last one.</summary>
    /// <param name="process">Index of the process within the container, from 0.</param>
    public void Pause(int process)
    {
        ProcessThreads paused = _processes[process];
        if (paused.Pauses++ > 0)
            return;
        _pausedProcesses++;
        paused.PausedAt = _kernel.Now;
        Disband();
        for (int i = 0; i < _cores.Length; i++)
        {
            if (IsUnderWay(i) && _settings.ProcessOfNode[_table[_cores[i].Work].Node] == process)
                MakeReady(Preempt(i));
        }
        for (int i = 0; i < _ready.Length; i++)
        {
            for (int left = _ready[i].Count; left > 0; left--)
            {
                int slot = _ready[i].Take();
                (_settings.ProcessOfNode[_table[slot].Node] == process ? paused.Held[i] : _ready[i]).Add(slot);
            }
        }
        Dispatch();
    }

    /// <summary>Pauses the process of a node, which must not be paused, and runs work on one core meanwhile. The caller resumes the
    /// process.</summary>
    /// <param name="node">Index of the charged node within the container, from 0.</param>
    /// <param name="cost">Time on one core at full speed; positive.</param>
    /// <param name="completion">Fires when the cost has been paid.</param>
    /// <param name="argument">Passed to the completion.</param>
    internal void PauseFor(int node, Duration cost, IKernelEvent completion, long argument)
    {
        Pause(ProcessOf(node));
        int slot = Accept(CoreClass.Control, node, cost, completion, argument);
        _table[slot].IsPause = true;
        Enter(slot);
    }

    /// <summary>Resumes a paused process. Interrupted work comes first, then work submitted during the pause, both by class.</summary>
    /// <param name="process">Index of the process within the container, from 0.</param>
    public void Resume(int process)
    {
        ProcessThreads resumed = _processes[process];
        if (!resumed.IsPaused || --resumed.Pauses > 0)
            return;
        _pausedProcesses--;
        resumed.Paused += _kernel.Now - resumed.PausedAt;
        foreach (WorkQueue held in resumed.Held)
        {
            while (held.Count > 0)
            {
                int slot = held.Take();
                ChangeWaiting(-1);
                if (_table[slot].Remaining > 0)
                    MakeReady(slot);
                else
                    Free(slot);
            }
        }
        Dispatch();
    }

    /// <summary>Whether the process of a node is paused.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    public bool IsPaused(int node) => _nodes[node].Process.IsPaused;

    /// <summary>How long the process of a node has been paused so far.</summary>
    internal Duration PausedTime(int node) =>
        _nodes[node].Process.Paused + (IsPaused(node) ? _kernel.Now - _nodes[node].Process.PausedAt : Duration.Zero);

    /// <summary>Completes work without a cost: now, or when the pause of its process ends.</summary>
    private void Free(int slot)
    {
        ref Work work = ref _table[slot];
        ProcessThreads process = _nodes[work.Node].Process;
        if (process.IsPaused)
        {
            // This work holds no thread of its process, so it must not count as a job.
            if (work.Class == CoreClass.Job)
                work.Class = CoreClass.Handler;
            MakeReady(slot);
            return;
        }
        _table.MarkCoreless(slot, WorkState.Free);
        _kernel.Post(this, ~(long)slot);
    }

    /// <summary>Interrupts the running work of a node, or all of it. It goes to the front of its queue.</summary>
    private void Interrupt(int? node = null)
    {
        Disband();
        for (int i = _cores.Length - 1; i >= 0; i--)
        {
            if (!IsUnderWay(i) || (node is not null && _table[_cores[i].Work].Node != node))
                continue;
            int slot = Preempt(i);
            _table[slot].State = WorkState.Ready;
            _ready[(int)_table[slot].Class].AddFirst(slot);
            ChangeWaiting(1);
        }
        Dispatch();
    }

    /// <summary>Whether a core is running a slice that ends later than now. A slice that ends now is completed by its own event.</summary>
    private bool IsUnderWay(int index) =>
        _cores[index].Work >= 0 && _kernel.Now - _cores[index].StartedAt < new Duration(_cores[index].Length);

    /// <summary>Interrupts a slice: the core becomes idle, and the work is credited with the time it ran.</summary>
    private int Preempt(int index)
    {
        ref Core core = ref _cores[index];
        int slot = core.Work;
        ref Work work = ref _table[slot];
        long elapsed = (_kernel.Now - core.StartedAt).Nanoseconds;
        _nodes[work.Node].Busy += elapsed;
        double share = Math.Max(0, elapsed - core.Overhead) / (double)(core.Length - core.Overhead);
        work.Remaining -= Math.Min((long)Math.Round(core.Paid * share), work.Remaining - 1);
        work.WasPreempted = true;
        core.Slice++;
        _host?.OnPreempted(this, core.Length - elapsed);
        FreeCore(index);
        return slot;
    }

    private void Abandon(int index, ProcessThreads process)
    {
        ref Core core = ref _cores[index];
        ref Work work = ref _table[core.Work];
        long elapsed = (_kernel.Now - core.StartedAt).Nanoseconds;
        _nodes[work.Node].Busy += elapsed;
        if (work.Class == CoreClass.Job)
            process.Used--;
        _table.Drop(core.Work);
        core.Slice++;
        _host?.OnPreempted(this, core.Length - elapsed);
        FreeCore(index);
    }
}
