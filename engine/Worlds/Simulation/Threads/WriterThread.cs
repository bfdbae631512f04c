using Aurigraph.Experiment;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Ordering;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>
/// The thread that writes the log or the archive of one node.
/// <para>Model. It wakes, takes the writes that wait within a <see cref="WriteBudget"/>, pays the CPU time of their bytes and of one sync,
/// and waits for the disk. Then the node's loop learns of them, while the thread takes the next group. So the more writes there are, the
/// less each costs.</para>
/// </summary>
/// <param name="kernel">Provides time and events.</param>
/// <param name="cores">The cores of the container.</param>
/// <param name="node">Index of the node within the container, from 0.</param>
/// <param name="loop">The node's loop.</param>
/// <param name="write">Gives bytes to the disk, with the event and the argument for their completion.</param>
internal sealed class WriterThread(Kernel kernel, CorePool cores, int node, NodeLoop loop, Action<long, IKernelEvent, long> write)
    : IKernelEvent
{
    private const int StepBits = 2;

    private readonly Queue<IKernelEvent> _completions = new();
    private readonly Queue<int> _written = new();
    private readonly Duration _latency = WorkMeter.Time(loop.Meter.Costs.Of(NodeCost.WakeUpLatency));
    private readonly Warmth _warmth = new();
    private readonly Queue<long> _waitingBytes = new();
    private readonly BookedTime _work = new();
    private WriteBudget _budget = new();
    private VirtualTime _groupBegan;
    private (int Writes, long Bytes) _group;
    private bool _isAwake;

    // Events carry it, so that those from before a crash do nothing.
    private long _life;

    private enum Step
    {
        Awake,
        Paid,
        Durable,
        Told,
    }

    /// <summary>How long it waits for the disk for each byte, in nanoseconds. Only <see cref="Work"/> depends on it.</summary>
    public double WaitPerByteNs { get; set; }

    /// <summary>The time that bytes have taken of it so far, without syncs, which a saturated thread hardly pays.</summary>
    public Duration Work => _work.DoneBy(loop.RunningTime);

    /// <summary>Creates the thread of a log, whose writes are synced.</summary>
    public static WriterThread OfLog(CorePool cores, int node, NodeLoop loop, VirtualDisk disk, int onDisk) =>
        new(disk.Kernel, cores, node, loop, (bytes, completion, argument) => disk.Write(onDisk, bytes, completion, argument));

    /// <summary>Creates the thread of an archive, which the disk writes in the background.</summary>
    public static WriterThread OfArchive(CorePool cores, int node, NodeLoop loop, VirtualDisk disk, int onDisk) =>
        new(disk.Kernel, cores, node, loop, (bytes, done, argument) => disk.WriteBehind(WorkKind.Archive, onDisk, bytes, done, argument));

    /// <summary>Queues a write. Completions fire in the order of the writes.</summary>
    public void Write(long bytes, IKernelEvent completion)
    {
        _completions.Enqueue(completion);
        _waitingBytes.Enqueue(bytes);
        if (_isAwake)
            return;
        _isAwake = true;
        kernel.PostAfter(_latency, this, Argument(Step.Awake));
    }

    /// <summary>Drops all writes, because the node has crashed.</summary>
    public void Clear()
    {
        _life++;
        _completions.Clear();
        _written.Clear();
        _waitingBytes.Clear();
        _work.Cancel(loop.RunningTime);
        (_budget, _isAwake) = (new WriteBudget(), false);
    }

    /// <summary>A step of a group is done.</summary>
    public void Fire(long argument)
    {
        if (argument >> StepBits != _life)
            return;
        switch ((Step)(argument & ((1 << StepBits) - 1)))
        {
            case Step.Awake:
                TakeGroup();
                break;
            case Step.Paid:
                write(_group.Bytes, this, Argument(Step.Durable));
                break;
            case Step.Durable:
                _budget.OnWritten(_group.Bytes, kernel.Now - _groupBegan);
                _written.Enqueue(_group.Writes);
                loop.Add(Duration.Zero, this, Argument(Step.Told));
                TakeGroup();
                break;
            default:
                for (int left = _written.Dequeue(); left > 0; left--)
                    _completions.Dequeue().Fire(0);
                break;
        }
    }

    private void TakeGroup()
    {
        (_group, _groupBegan) = (default, kernel.Now);
        while (_waitingBytes.TryPeek(out long next) && (_group.Writes == 0 || _group.Bytes + next <= _budget.Bytes))
            _group = (_group.Writes + 1, _group.Bytes + _waitingBytes.Dequeue());
        _isAwake = _group.Writes > 0;
        if (!_isAwake)
            return;
        double cost = loop.Meter.Cost(NodeCost.SyncCpu, 1) + loop.Meter.ColdCost(NodeCost.ColdSync, _warmth.Run(kernel.Now))
            + loop.Meter.Cost(NodeCost.WritePerByte, _group.Bytes);
        _work.Book(loop.RunningTime, WorkMeter.Time(_group.Bytes * (loop.Meter.Costs.Of(NodeCost.WritePerByte) + WaitPerByteNs)));
        cores.Submit(CoreClass.Handler, node, WorkMeter.Time(cost), this, Argument(Step.Paid));
    }

    private long Argument(Step step) => (_life << StepBits) | (long)step;
}
