using Aurigraph.Experiment;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Storage;

/// <summary>Pays the CPU time of one node's flushes on the threads that its process has for them. A checkpoint waits while a whole write
/// buffer is still to be flushed.</summary>
internal sealed class Flushing(NodeThreads threads, StoreShape shape) : IKernelEvent
{
    private long _unflushed;
    private IKernelEvent? _waiting;

    /// <summary>Lets a checkpoint continue, now or when there is room. Only one can wait.</summary>
    public void Admit(IKernelEvent checkpoint)
    {
        _waiting = checkpoint;
        Fire(0);
    }

    /// <summary>Flushes bytes of state.</summary>
    public void Add(long bytes)
    {
        double cost = threads.Meter.Cost(NodeCost.FlushPerByte, bytes * shape.Model.FlushedPerByte * shape.Model.CostFactors.Flush);
        if (cost < 1)
            return;
        _unflushed += bytes;
        threads.Pools.Flush.Submit(threads.Index, WorkMeter.Time(cost), 1, this, bytes);
    }

    /// <summary>The node crashed, and its jobs are dropped.</summary>
    public void Stop() => (_unflushed, _waiting) = (0, null);

    /// <summary>This many bytes are flushed.</summary>
    public void Fire(long argument)
    {
        _unflushed -= argument;
        if (_waiting is not { } checkpoint || _unflushed > shape.Model.SlowdownBytes.Bytes)
            return;
        _waiting = null;
        checkpoint.Fire(0);
    }
}
