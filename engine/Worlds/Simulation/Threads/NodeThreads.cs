using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Storage;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>The threads of one simulated node, over all its incarnations. Only nodes whose cost table describes this project's node have
/// them.</summary>
/// <param name="cores">The cores of the container.</param>
/// <param name="index">Index of the node within the container, from 0.</param>
/// <param name="loop">Its event loop.</param>
/// <param name="writer">The thread of its log or, on a slim node, of its archive.</param>
/// <param name="network">Its entry in the network, which counts its messages.</param>
internal sealed class NodeThreads(CorePool cores, int index, NodeLoop loop, WriterThread writer, NetworkNode network)
{
    private readonly Warmth _jobs = new();
    private (double Messages, double Sent, double Bytes, double Applied) _seen;
    private double _lookupsOnLoop;
    private double _allocatedSeen;

    /// <summary>Index of the node within the container, from 0.</summary>
    public int Index => index;

    /// <summary>The event loop.</summary>
    public NodeLoop Loop => loop;

    /// <summary>The thread that writes.</summary>
    public WriterThread Writer => writer;

    /// <summary>The threads that it shares with the other nodes of its process.</summary>
    public required ProcessPools Pools { get; init; }

    /// <summary>Counts the node's work.</summary>
    public WorkMeter Meter => loop.Meter;

    /// <summary>The accounts that the loop has taken from the cache itself.</summary>
    public double LookupsOnLoop => _lookupsOnLoop;

    /// <summary>Whether the node runs.</summary>
    public bool IsUp { get; set; }

    /// <summary>What the check of a signature allocates, in bytes.</summary>
    public double CheckBytes { get; init; }

    /// <summary>Whether large messages of other nodes are read into a pool.</summary>
    public bool PoolsMessages { get; init; }

    /// <summary>Whether large submissions are read into a pool.</summary>
    public bool PoolsSubmissions { get; init; }

    /// <summary>Whether a core has no job, so that new work finds its threads asleep.</summary>
    public bool HasIdleCore => cores.Cores > cores.JobsBeside(index);

    /// <summary>Counts the threads that work must wake, and returns their cost in nanoseconds. Threads that still have a job take the
    /// next without sleeping.</summary>
    /// <param name="threads">Threads that the work is for.</param>
    public double HandOver(long threads)
    {
        long woken = Math.Clamp(cores.Cores - cores.JobsBeside(index), 0, threads);
        return Meter.Cost(NodeCost.HandOver, woken) + Meter.ColdCost(NodeCost.ColdHandOver, woken * _jobs.Run(loop.Now));
    }

    /// <summary>Charges work to the loop.</summary>
    public void Charge(NodeCost cost, double amount) => loop.Charge(Meter.Cost(cost, amount, isOnLoop: true));

    /// <summary>Charges the loop for accounts that it takes from the cache itself.</summary>
    public void LookUpOnLoop(double lookups, Duration cost)
    {
        _lookupsOnLoop += lookups;
        loop.Charge(cost.Nanoseconds + Meter.Cost(NodeCost.LookUpPerAccount, lookups, isOnLoop: true));
    }

    /// <summary>What the node has done since the last call: its messages, those of them that it sent, and the bytes that it
    /// allocated.</summary>
    public (double Messages, double Sent, double Allocated) TakeActivity()
    {
        CountMessages();
        (double Messages, double Sent, double Bytes, double Applied) before = _seen;
        _seen = (Meter.Messages, network.Counts.SentMessages, UnpooledBytes(), Meter.Applied);
        double allocated = Meter.AllocatedBytes + (Meter.Verified * CheckBytes) - _allocatedSeen;
        _allocatedSeen += allocated;
        return (
            _seen.Messages - before.Messages,
            _seen.Sent - before.Sent,
            Meter.Cost(NodeCost.AllocationPerMessage, _seen.Messages - before.Messages)
                + Meter.Cost(NodeCost.AllocationPerByte, _seen.Bytes - before.Bytes)
                + Meter.Cost(NodeCost.AllocationPerTransaction, _seen.Applied - before.Applied) + allocated);
    }

    /// <summary>The work so far.</summary>
    /// <param name="store">What the node's state store has done.</param>
    public WorkCounts Read(StoreUsage store)
    {
        CountMessages();
        Meter.Set(Operation.StoreReadCpu, _lookupsOnLoop, isOnLoop: true);
        Meter.Set(Operation.StoreReadCpu, store.Lookups - _lookupsOnLoop, isOnLoop: false);
        Meter.Set(Operation.StoreMissCpu, store.Blocks, isOnLoop: false);
        Meter.Set(Operation.StoreMergePerByte, store.Merged, isOnLoop: false);
        return Meter.Read(cores.BusyTime(index));
    }

    /// <summary>The bytes that the node has received into new memory so far.</summary>
    private double UnpooledBytes()
    {
        double ofNodes = network.Counts.ReceivedBytes - (PoolsMessages ? network.Counts.LargeReceivedBytes : 0);
        double ofClients = Meter.SubmittedBytes - (PoolsSubmissions ? Meter.LargeSubmittedBytes : 0);
        return ofNodes + ofClients;
    }

    private void CountMessages()
    {
        ref readonly MessageCounts counts = ref network.Counts;
        Meter.Set(Operation.MessageConstant, counts.SentMessages + counts.ReceivedMessages, isOnLoop: true);
        double bytes = counts.SentBytes + counts.ReceivedBytes + Meter.SubmittedBytes;
        Meter.Set(Operation.MessagePerByte, bytes - counts.HandedOverBytes, isOnLoop: true);
        Meter.Set(Operation.MessagePerByte, counts.HandedOverBytes, isOnLoop: false);
    }
}
