using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>
/// What a process does beside the work of its nodes.
/// <para>Model. Idle work accrues with time. A new process also pays for its start, for its first seconds, and for compiling, which follows
/// its messages because only code that is called often is compiled again. All this runs as one job at a time, charged to the running nodes
/// in turn. Whenever the nodes have allocated <see cref="NodeCosts.CollectionBytes"/>, a collection stops the process and uses one
/// core.</para>
/// <para>Not modelled: collections of old objects, which are rare and longer.</para>
/// </summary>
internal sealed class ProcessRuntime : IKernelEvent
{
    /// <summary>After this many messages, a process has done all but 1 / e of its compiling. Code that runs once per batch is compiled
    /// after 1,000 batches, and each takes about ten messages.</summary>
    private const double CompileMessages = 10_000;

    /// <summary>One real pause collects at most the largest young generation. A larger burst takes several pauses, between which
    /// the process sends its heartbeats.</summary>
    private const double CollectionsPerPauseMax = (double)NodeVariables.YoungBytesMax / NodeCosts.CollectionBytes;

    private const double WarmUpSeconds = 5;
    private const long Tick = 0;
    private const long JobDone = 1;
    private const long Collected = 2;

    private static readonly Duration LongestTick = Duration.FromMilliseconds(100);
    private static readonly Duration ShortestTick = Duration.FromMilliseconds(2);

    private readonly Kernel _kernel;
    private readonly CorePool _cores;
    private readonly int _process;
    private readonly ProcessCode _code;
    private readonly bool _emulatesNetwork;
    private readonly List<NodeThreads> _nodes = [];
    private VirtualTime _lastTick;
    private double _allocated;
    private double _owed;
    private double _warmUpLeft;
    private int _turn;
    private bool _hasDied;
    private NodeThreads? _working;
    private NodeThreads? _collecting;

    /// <summary>Creates a process whose nodes are down.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="cores">The cores of its container.</param>
    /// <param name="process">Index of the process within the container, from 0.</param>
    /// <param name="code">The code that its loops share.</param>
    /// <param name="experiment">Says whether processes start cold, and whether they emulate the network.</param>
    /// <param name="phase">In [0, 1). It keeps processes from working and collecting at the same instants.</param>
    public ProcessRuntime(Kernel kernel, CorePool cores, int process, ProcessCode code, ExperimentDefinition experiment, double phase)
    {
        (_kernel, _cores, _process, _code) = (kernel, cores, process, code);
        _emulatesNetwork = experiment.Live.EmulateNetwork && experiment.Workload.ClientHost is not null;
        _warmUpLeft = _code.Uncompiled = experiment.StartsCold ? 1 : 0;
        _allocated = phase * NodeCosts.CollectionBytes;
        kernel.PostAfter(ShortestTick + (LongestTick * phase), this, Tick);
    }

    /// <summary>The threads that its nodes share.</summary>
    public required ProcessPools Pools { get; init; }

    /// <summary>Adds a node of the process.</summary>
    public void Add(NodeThreads node) => _nodes.Add(node);

    /// <summary>A node starts. If it is the first since the process died, the process starts, too.</summary>
    public void OnStarted(NodeThreads node)
    {
        node.IsUp = true;
        if (!_hasDied)
            return;
        (_hasDied, _warmUpLeft, _code.Uncompiled) = (false, 1, 1);
        _owed = node.Meter.Cost(NodeCost.StartCpu, 1);
    }

    /// <summary>A node has crashed, and the cores have dropped its work. The process dies with its last node.</summary>
    public void OnCrashed(NodeThreads node)
    {
        node.IsUp = false;
        node.Loop.Clear();
        node.Writer.Clear();
        Pools.Drop(node.Index);
        _hasDied = !_nodes.Exists(n => n.IsUp);
        if (_working == node)
            _working = null;
        if (_collecting == node)
            Fire(Collected);
    }

    /// <summary>It is time to look at the nodes, or a job or a collection is done.</summary>
    public void Fire(long argument)
    {
        if (argument == Tick)
        {
            OnTick();
        }
        else if (argument == JobDone)
        {
            _working = null;
        }
        else
        {
            _collecting = null;
            _cores.Resume(_process);
        }
    }

    private void OnTick()
    {
        double seconds = (_kernel.Now - _lastTick).Seconds;
        _lastTick = _kernel.Now;
        Duration next = LongestTick;
        if (NextPayer() is { } payer)
        {
            double allocated = Accrue(payer.Meter, seconds);
            Work(payer);
            // The next tick comes when the next collection is due.
            if (allocated > 0)
                next = Duration.FromSeconds(Math.Clamp(
                    seconds * 1.02 * (NodeCosts.CollectionBytes - _allocated) / allocated, ShortestTick.Seconds, LongestTick.Seconds));
        }
        _kernel.PostAfter(next, this, Tick);
    }

    private NodeThreads? NextPayer()
    {
        for (int tried = 0; tried < _nodes.Count; tried++)
        {
            _turn = (_turn + 1) % _nodes.Count;
            if (_nodes[_turn].IsUp)
                return _nodes[_turn];
        }
        return null;
    }

    /// <summary>Adds what the process owes for the time since the last tick. Returns the bytes allocated in it.</summary>
    private double Accrue(WorkMeter payer, double seconds)
    {
        (double messages, double allocated, int up) = (0, 0, 0);
        foreach (NodeThreads node in _nodes)
        {
            (double Messages, double Sent, double Allocated) done = node.TakeActivity();
            (messages, allocated, up) = (messages + done.Messages, allocated + done.Allocated, up + (node.IsUp ? 1 : 0));
            _owed += _emulatesNetwork ? payer.Cost(NodeCost.EmulationPerMessage, done.Sent) : 0;
        }
        double warmedUp = Math.Min(_warmUpLeft, seconds / WarmUpSeconds);
        double compiled = _code.Uncompiled == 0 ? 0 : _code.Uncompiled * (1 - DeterministicMath.Exp(-messages / CompileMessages));
        (_warmUpLeft, _code.Uncompiled) = (_warmUpLeft - warmedUp, _code.Uncompiled - compiled);
        _allocated += allocated;
        _owed += payer.Cost(NodeCost.IdlePerProcess, seconds) + payer.Cost(NodeCost.IdlePerNode, seconds * up)
            + payer.Cost(NodeCost.WarmUpCpu, warmedUp) + payer.Cost(NodeCost.CompileCpu, compiled);
        return allocated;
    }

    private void Work(NodeThreads payer)
    {
        if (_working is null && _owed >= 1)
        {
            _working = payer;
            _cores.SubmitJob(payer.Index, WorkMeter.Time(_owed), 1, this, JobDone);
            _owed = 0;
        }
        if (_allocated < NodeCosts.CollectionBytes || _cores.IsPaused(payer.Index))
            return;
        double collections = Math.Min(CollectionsPerPauseMax, Math.Floor(_allocated / NodeCosts.CollectionBytes));
        _allocated -= collections * NodeCosts.CollectionBytes;
        Duration cost = WorkMeter.Time(payer.Meter.Cost(NodeCost.Collection, collections, isOnLoop: true));
        if (cost == Duration.Zero)
            return;
        _collecting = payer;
        _code.Collections.Book(_kernel.Now, cost);
        _cores.PauseFor(payer.Index, cost, this, Collected);
    }
}
