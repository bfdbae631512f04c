using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Threads;

/// <summary>Holds the submissions of clients until the node's loop reads them. A submission counts as offered once it is read, so only a
/// few may wait: a node that is far behind still sees, and rejects, the whole load.</summary>
/// <param name="loop">The node's loop.</param>
/// <param name="perByteNs">CPU time per byte received, in nanoseconds.</param>
/// <param name="read">Takes the submissions in their order.</param>
internal sealed class ClientSocket(NodeLoop loop, double perByteNs, Action<TransactionGroup> read) : IKernelEvent
{
    private const int WaitingMax = 16;

    private readonly Queue<TransactionGroup> _waiting = new();
    private bool _isLoadOver;

    /// <summary>A submission arrives.</summary>
    public void Receive(TransactionGroup group, long bytes)
    {
        loop.Meter.SubmittedBytes += bytes;
        double cost = loop.Meter.Cost(NodeCost.Submission, 1, isOnLoop: true) + (bytes * perByteNs);
        _waiting.Enqueue(group);
        if (_waiting.Count <= WaitingMax && !_isLoadOver)
        {
            loop.Add(WorkMeter.Time(cost), this);
            return;
        }
        loop.Charge(cost);
        Fire(0);
    }

    /// <summary>Passes on what waits.</summary>
    public void Flush()
    {
        while (_waiting.Count > 0)
            Fire(0);
    }

    /// <summary>Lets nothing wait from now on. What a paused node has not read must count as in flight when the run ends.</summary>
    public void EndLoad()
    {
        _isLoadOver = true;
        Flush();
    }

    /// <summary>The oldest submission is read.</summary>
    public void Fire(long argument)
    {
        if (_waiting.TryDequeue(out TransactionGroup? group))
            read(group);
    }
}
