using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Threads;

/// <summary>Holds the submissions of clients until the node's loop reads them.
/// <para>Model. The loop pays for each submission, and for the bytes of the transactions that find room. Clients keep the others, as the
/// load driver does once it asks before it sends. Only a few submissions are in the loop's queue. If more arrive, the oldest is passed on
/// at once and paid for afterwards, as a live loop takes many in one read. But a turn stays short, or heartbeats would wait for it: beyond
/// that debt, submissions wait here.</para></summary>
/// <param name="loop">The node's loop.</param>
/// <param name="perByteNs">CPU time per byte received, in nanoseconds.</param>
/// <param name="transactionBytes">The size of a transaction.</param>
/// <param name="read">Takes the submissions in their order, and returns how many transactions of each the node got.</param>
internal sealed class ClientSocket(NodeLoop loop, double perByteNs, long transactionBytes, Func<TransactionGroup, int> read) : IKernelEvent
{
    private const int InLoopMax = 16;
    private const double DebtNanosecondsMax = 10e6;

    // Oldest first. The first have their cost in the loop's queue or paid; the last have it in _unpaid.
    private readonly Queue<(TransactionGroup Group, int Sent)> _waiting = new();
    private readonly Queue<double> _unpaid = new();
    private long _sentWaiting;
    private bool _isLoadOver;

    /// <summary>A submission arrives.</summary>
    /// <param name="group">The transactions.</param>
    /// <param name="room">How many more transactions the node takes now.</param>
    /// <returns>How many of them the client sends.</returns>
    public int Receive(TransactionGroup group, long room)
    {
        int sent = (int)Math.Clamp(room - _sentWaiting, 0, group.Count);
        double cost = loop.Meter.Cost(NodeCost.Submission, 1, isOnLoop: true) + CountBytes(sent);
        _waiting.Enqueue((group, sent));
        _sentWaiting += sent;
        if (_waiting.Count <= InLoopMax && _unpaid.Count == 0 && !_isLoadOver)
        {
            loop.Add(WorkMeter.Time(cost), this);
        }
        else if (_isLoadOver || (_unpaid.Count == 0 && loop.OwedNanoseconds + cost <= DebtNanosecondsMax))
        {
            loop.Charge(cost);
            ReadOldest();
        }
        else
        {
            _unpaid.Enqueue(cost);
        }
        return sent;
    }

    /// <summary>Passes on what waits.</summary>
    public void Flush()
    {
        _unpaid.Clear();
        while (_waiting.Count > 0)
            ReadOldest();
    }

    /// <summary>Lets nothing wait from now on. What a paused node has not read must count as in flight when the run ends.</summary>
    public void EndLoad()
    {
        _isLoadOver = true;
        Flush();
    }

    /// <summary>The loop has paid for a submission.</summary>
    public void Fire(long argument)
    {
        if (_unpaid.TryDequeue(out double cost))
            loop.Add(WorkMeter.Time(cost), this);
        ReadOldest();
    }

    private void ReadOldest()
    {
        if (!_waiting.TryDequeue(out (TransactionGroup Group, int Sent) oldest))
            return;
        _sentWaiting -= oldest.Sent;
        // Room may have become free since the submission arrived.
        if (read(oldest.Group) - oldest.Sent is > 0 and int more)
            loop.Charge(CountBytes(more));
    }

    /// <summary>Counts the bytes of transactions as received, and returns their CPU time in nanoseconds.</summary>
    private double CountBytes(int transactions)
    {
        long bytes = transactions * transactionBytes;
        loop.Meter.SubmittedBytes += bytes;
        loop.Meter.LargeSubmittedBytes += bytes >= PooledBodies.BytesMin ? bytes : 0;
        return bytes * perByteNs;
    }
}
