using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>
/// The cores of a container, shared by its nodes.
/// <para>Model. A free core takes the first waiting work of the highest class: control messages, then handlers, then jobs. Work runs until
/// it is done or its quantum ends. At the end of a quantum it goes to the back of its class if work of the same or a higher class waits;
/// otherwise it continues. A job is split evenly over threads: at most its own parallelism, the threads of its process, and the number of
/// cores. Threads beyond the limit of their process wait for their turn. Messages run on existing threads. Only job threads and
/// interrupted work therefore pay for a context switch, and only if their core did something else last and more work is runnable than there
/// are cores. When a node is slowed, its work takes longer from the next slice on.</para>
/// <para>On a host (<see cref="HostCores"/>), each slice also needs a hardware thread, for which containers compete. Under a quota
/// (<see cref="CpuQuota"/>), running slices are interrupted when the share of the period is spent, and nothing runs until the next period.
/// A paused process runs nothing; its running work is interrupted and continues afterwards.</para>
/// <para>Work without a cost completes at once, even if other work waits, unless its process is paused. Each slice is one event, and so is
/// each piece of work without a cost.</para>
/// <para>Not modelled: caches, CPU frequency, pre-emption within a quantum. The queues are unbounded: callers limit their work through
/// network credits and the mempool.</para>
/// </summary>
public sealed partial class CorePool : ICorePool, IKernelEvent
{
    /// <summary>The low bits of an event's argument hold the core, the others the number of the slice on that core.</summary>
    private const int CoreBits = 16;

    private readonly Kernel _kernel;
    private readonly CorePoolSettings _settings;
    private readonly long _quantum;
    private readonly WorkTable _table = new();
    private readonly WorkQueue[] _ready;
    private readonly ProcessThreads[] _processes;
    private readonly CoreUser[] _nodes;
    private readonly Core[] _cores;
    private readonly int[] _idle;
    private readonly int _threads;
    private readonly HostCores? _host;
    private readonly CpuQuota? _quota;
    private int _idleCount;
    private int _pausedProcesses;

    /// <summary>Creates a pool of idle cores at full speed.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="settings">Cores, quantum and processes.</param>
    /// <param name="host">The host whose hardware threads the work needs; null when the container has its own cores.</param>
    /// <exception cref="ArgumentException">A setting is out of its range.</exception>
    public CorePool(Kernel kernel, CorePoolSettings settings, HostCores? host = null)
    {
        settings.Validate();
        if (settings.Cores >= 1 << CoreBits)
            throw new ArgumentException($"Core pool: at most {(1 << CoreBits) - 1} cores, not {settings.Cores}.", nameof(settings));
        _kernel = kernel;
        _settings = settings;
        _quantum = settings.Quantum.Nanoseconds;
        _ready = [new(_table), new(_table), new(_table)];
        _processes = [.. settings.ProcessOfNode.Select(_ => new ProcessThreads(_table))];
        _nodes = [.. settings.ProcessOfNode.Select(p => new CoreUser(_processes[p]))];
        _cores = new Core[settings.Cores];
        _idle = [.. Enumerable.Range(0, settings.Cores).Reverse()];
        _idleCount = settings.Cores;
        _threads = settings.ThreadsPerProcess;
        _host = host;
        _quota = settings.Quota is { } quota ? new CpuQuota(kernel, quota, () => Interrupt(), Dispatch) : null;
        host?.Add(this);
        foreach (ref Core core in _cores.AsSpan())
            (core.Work, core.Thread) = (-1, -1);
    }

    /// <summary>The most cores that its work can use at once.</summary>
    public int Cores => _cores.Length;

    /// <summary>Whether the pool has work that could run now on a free hardware thread.</summary>
    internal bool WantsThread => FreeCores > 0 && ReadyCount > 0 && MayRun;

    /// <summary>Core time received from the host, as used for fairness between containers (see <see cref="HostCores"/>).</summary>
    internal long Received { get; set; }

    /// <summary>Whether the pool is in its host's queue.</summary>
    internal bool IsQueued { get; set; }

    private int ReadyCount => _waiting.Now == 0 ? 0 : _ready[0].Count + _ready[1].Count + _ready[2].Count;

    /// <summary>The usual case: nothing waits or is paused, and the container has a free core of its own.</summary>
    private bool StartsAtOnce => _waiting.Now == 0 && _pausedProcesses == 0 && FreeCores > 0 && _host is null && _quota is null;

    private bool MayRun => _quota is null || _quota.MayRun();

    /// <inheritdoc/>
    /// <exception cref="ArgumentOutOfRangeException">The class is Job, the node is not in this container, or the cost is
    /// negative.</exception>
    public void Submit(CoreClass coreClass, int node, Duration cost, IKernelEvent completion, long argument = 0)
    {
        if (coreClass is not (CoreClass.Control or CoreClass.Handler))
            throw new ArgumentOutOfRangeException(
                nameof(coreClass), coreClass, $"Messages are Control or Handler; submit jobs with {nameof(SubmitJob)}.");
        int slot = Accept(coreClass, node, cost, completion, argument);
        if (cost > Duration.Zero)
            Enter(slot);
    }

    /// <summary>Threads of a node's process that have a job.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    internal int JobsBeside(int node) => _nodes[node].Process.Used;

    /// <inheritdoc/>
    /// <exception cref="ArgumentOutOfRangeException">The node is not in this container, the cost is negative, or the parallelism is below
    /// 1.</exception>
    public void SubmitJob(int node, Duration cost, int parallelism, IKernelEvent completion, long argument = 0)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(parallelism, 1);
        int slot = Accept(CoreClass.Job, node, cost, completion, argument);
        if (cost <= Duration.Zero)
            return;
        long shares = Math.Min(Math.Min(parallelism, _threads), Math.Min(_cores.Length, cost.Nanoseconds));
        if (shares == 1)
            Admit(slot);
        else
            Share(slot, (int)shares);
    }

    /// <summary>Sets the speed of a node's work, including work in progress. At 1 it runs at full speed; at 0.25 it takes four times as
    /// long.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    /// <param name="factor">In (0, 1].</param>
    public void SetSpeed(int node, double factor)
    {
        if (!(factor > 0 && factor <= 1))
            throw new ArgumentOutOfRangeException(nameof(factor), factor, "A speed factor lies in (0, 1].");
        if (factor == _nodes[node].Speed)
            return;
        _nodes[node].Speed = factor;
        Interrupt(node);
    }

    /// <summary>The speed of work that a node begins now, in (0, 1].</summary>
    internal double SpeedOf(int node) => _host is null ? _nodes[node].Speed : _nodes[node].Speed * _host.Speed;

    /// <summary>A slice ends, or work without a cost completes.</summary>
    void IKernelEvent.Fire(long argument)
    {
        if (argument < 0)
            Complete((int)~argument);
        else
            EndSlice((int)(argument & ((1 << CoreBits) - 1)), argument >> CoreBits);
    }

    /// <inheritdoc/>
    public override string ToString() => $"a pool of {_cores.Length} core(s)";

    private int Accept(CoreClass coreClass, int node, Duration cost, IKernelEvent completion, long argument)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(cost.Nanoseconds, nameof(cost));
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)node, (uint)_nodes.Length, nameof(node));
        int slot = _table.Add(coreClass, node, cost.Nanoseconds, completion, argument);
        if (cost == Duration.Zero)
            Free(slot);
        return slot;
    }

    private void Share(int job, int shares)
    {
        long cost = _table[job].Remaining;
        int node = _table[job].Node;
        _table.MarkCoreless(job, WorkState.Shared);
        _table[job].OpenShares = shares;
        for (int i = 0; i < shares; i++)
        {
            int slot = _table.Add(CoreClass.Job, node, (cost / shares) + (i < cost % shares ? 1 : 0), null, 0);
            _table[slot].Job = job;
            Admit(slot);
        }
    }

    private void Admit(int slot)
    {
        ProcessThreads process = _nodes[_table[slot].Node].Process;
        if (process.Used >= _threads)
        {
            Park(process, slot);
            return;
        }
        process.Used++;
        Enter(slot);
    }

    private void Enter(int slot)
    {
        if (StartsAtOnce)
        {
            Start(_idle[--_idleCount], slot);
            return;
        }
        MakeReady(slot);
        Dispatch();
    }

    private void MakeReady(int slot)
    {
        ref Work work = ref _table[slot];
        work.State = WorkState.Ready;
        ProcessThreads process = _nodes[work.Node].Process;
        (process.IsPaused && !work.IsPause ? process.Held : _ready)[(int)work.Class].Add(slot);
        ChangeWaiting(1);
    }

    /// <summary>Starts all work that can run: at once on the container's own cores, or when the host grants a hardware thread.</summary>
    private void Dispatch()
    {
        if (_host is not null)
        {
            _host.Serve(this);
            return;
        }
        while (WantsThread)
            StartNext(-1);
    }

    /// <summary>Starts the first waiting work.</summary>
    /// <param name="thread">The hardware thread that the host granted; negative without a host.</param>
    internal void StartNext(int thread)
    {
        int index = _idle[--_idleCount];
        _cores[index].Thread = thread;
        _quota?.OnStarted();
        Start(index, TakeReady());
    }

    private void Park(ProcessThreads process, int slot)
    {
        _table[slot].State = WorkState.Parked;
        process.Parked.Add(slot);
        ChangeWaiting(1);
    }

    private void AdmitParked(ProcessThreads process)
    {
        int slot = process.Parked.Take();
        ChangeWaiting(-1);
        process.Used++;
        MakeReady(slot);
    }

    private int TakeReady()
    {
        foreach (WorkQueue queue in _ready)
        {
            if (queue.Count > 0)
            {
                ChangeWaiting(-1);
                return queue.Take();
            }
        }
        return -1;
    }

    private void Start(int index, int slot)
    {
        ref Core core = ref _cores[index];
        ref Work work = ref _table[slot];
        work.State = WorkState.Running;
        double speed = SpeedOf(work.Node);
        bool isSwitch = (work.WasPreempted || work.Class == CoreClass.Job) && IsCrowded && RanOtherWork(index, work.Serial);
        if (isSwitch)
            ContextSwitches++;
        core.Begin(slot, ref work, _kernel.Now, _quantum, speed, isSwitch ? _settings.ContextSwitch.Nanoseconds : 0);
        _host?.OnStarted(this, core.Thread, work.Serial, core.Length);
        PostEnd(index);
    }

    private void PostEnd(int index)
    {
        ref Core core = ref _cores[index];
        _kernel.PostAt(core.StartedAt + new Duration(core.Length), this, (core.Slice << CoreBits) | (uint)index);
    }

    private bool IsCrowded => _host is null ? ReadyCount > 0 && FreeCores == 0 : _host.IsCrowded(ReadyCount > 0);

    private bool RanOtherWork(int index, long serial) =>
        _host is null ? _cores[index].LastSerial != serial : _host.RanOtherWork(this, _cores[index].Thread, serial);

    private void EndSlice(int index, long slice)
    {
        ref Core core = ref _cores[index];
        if (core.Slice != slice)
            return;
        int slot = core.Work;
        ref Work work = ref _table[slot];
        _nodes[work.Node].Busy += (_kernel.Now - core.StartedAt).Nanoseconds;
        work.Remaining -= core.Paid;
        if (core.Others > 0)
            EndGang(ref core, work.Node);
        if (work.Remaining <= 0)
        {
            Finish(index, slot);
        }
        else if (MustYield(work.Class, work.Node))
        {
            work.WasPreempted = true;
            GoToBack(slot);
            FreeCore(index);
            Dispatch();
        }
        else
        {
            Start(index, slot);
        }
    }

    /// <summary>Marks a core, and its hardware thread, as idle.</summary>
    private void FreeCore(int index)
    {
        ref Core core = ref _cores[index];
        core.Work = -1;
        _idle[_idleCount++] = index;
        _quota?.OnStopped();
        _host?.OnStopped(core.Thread);
    }

    private bool MustYield(CoreClass coreClass, int node)
    {
        for (int i = 0; i <= (int)coreClass; i++)
        {
            if (_ready[i].Count > 0)
                return true;
        }
        ProcessThreads process = _nodes[node].Process;
        return (coreClass == CoreClass.Job && process.Parked.Count > 0) || process.IsPaused || _host is { HasWaiting: true } || !MayRun;
    }

    private void GoToBack(int slot)
    {
        ref Work work = ref _table[slot];
        ProcessThreads process = _nodes[work.Node].Process;
        if (work.Class != CoreClass.Job || process.Parked.Count == 0)
        {
            MakeReady(slot);
            return;
        }
        LeaveThread(process);
        Park(process, slot);
    }

    private void Finish(int index, int slot)
    {
        if (_table[slot].Class == CoreClass.Job)
            LeaveThread(_nodes[_table[slot].Node].Process);
        // The core takes new work before the completion fires, so the completion finds the pool in a consistent state.
        FreeCore(index);
        Dispatch();
        int job = _table[slot].Job;
        if (job < 0)
        {
            Complete(slot);
            return;
        }
        _table.Remove(slot);
        _sharesDone++;
        if (--_table[job].OpenShares == 0)
            Complete(job);
    }

    private void LeaveThread(ProcessThreads process)
    {
        process.Used--;
        if (process.Parked.Count > 0)
            AdmitParked(process);
    }

    private void Complete(int slot)
    {
        ref Work work = ref _table[slot];
        (IKernelEvent? completion, long argument) = (work.Completion, work.Argument);
        if (completion is null)
        {
            _table.Drop(slot);
            return;
        }
        _table.Remove(slot);
        Completed++;
        completion.Fire(argument);
    }
}
