using Aurigraph.Experiment;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Profiling;

/// <summary>Says what one node has spent its CPU time on. Most of that follows from counts that the models keep anyway. Work counts when it
/// enters a queue, so only the shares are used.</summary>
internal sealed class NodeWork(SimulatedNode node, CostTable costs)
{
    private static readonly NodeCost[] CpuCosts = NodeCostKey.Where(key => key.Unit == NodeCostUnit.Cpu);

    /// <summary>The jobs that the event loop has done itself.</summary>
    public WorkTimes JobsOnLoop { get; } = new();

    /// <summary>The jobs of other threads.</summary>
    public WorkTimes JobsElsewhere { get; } = new();

    public static WorkKind KindOf(ComputeKind job) => job switch
    {
        ComputeKind.VerifySignatures => WorkKind.Signatures,
        ComputeKind.ReceiveRequests => WorkKind.Requests,
        ComputeKind.SerialSection => WorkKind.SerialSection,
        ComputeKind.CloseBatch or ComputeKind.CheckDigest => WorkKind.Hashes,
        _ => WorkKind.Applying,
    };

    /// <summary>The work of the event loop so far.</summary>
    public WorkTimes OnLoop()
    {
        WorkTimes times = Metered(isOnLoop: true).Add(JobsOnLoop);
        MessageCounts counts = node.NetworkNode.Counts;
        times[WorkKind.Messages] += ((counts.SentMessages + counts.ReceivedMessages) * costs.MessageConstantNs)
            + ((counts.SentBytes - counts.HandedOverBytes + counts.ReceivedBytes) * costs.MessagePerByteNs);
        times[WorkKind.Compression] += node.NetworkNode.CompressionNs;
        times[WorkKind.Requests] += (node.Threads?.Meter.SubmittedBytes ?? 0) * costs.MessagePerByteNs;
        times[WorkKind.StateReads] += (node.Threads?.LookupsOnLoop ?? 0) * costs.StoreReadCpuNs;
        return times;
    }

    /// <summary>The work of all other threads so far.</summary>
    public WorkTimes Elsewhere()
    {
        WorkTimes times = Metered(isOnLoop: false).Add(JobsElsewhere);
        times[WorkKind.Messages] += node.NetworkNode.Counts.HandedOverBytes * costs.MessagePerByteNs;
        StoreUsage store = node.Store;
        // The threads that serve single requests check their signatures without a job.
        if (node.Threads is { } threads)
            times[WorkKind.Signatures] = threads.Meter.Verified * costs.VerifySignatureNs;
        times[WorkKind.StateReads] +=
            ((store.Lookups - (node.Threads?.LookupsOnLoop ?? 0)) * node.Container.Store.ReadCpuNs) + (store.Blocks * costs.StoreMissCpuNs);
        times[WorkKind.StateWrites] += store.Merged * node.Container.Store.CostFactors.Merge * costs.StoreMergePerByteNs;
        return times;
    }

    private WorkTimes Metered(bool isOnLoop)
    {
        var times = new WorkTimes();
        if (node.Threads?.Meter is not WorkMeter meter)
            return times;
        foreach (NodeCost cost in CpuCosts)
            times[KindOf(cost)] += meter.Spent(cost, isOnLoop);
        return times;
    }

    private WorkKind KindOf(NodeCost cost) => cost switch
    {
        NodeCost.WakeUp or NodeCost.ColdWakeUp or NodeCost.HandOver or NodeCost.ColdHandOver => WorkKind.WakeUps,
        NodeCost.BatchConstant or NodeCost.EntryConstant => WorkKind.Batches,
        NodeCost.LookUpPerAccount => WorkKind.StateReads,
        NodeCost.SyncCpu or NodeCost.ColdSync or NodeCost.WritePerByte => node.Id.Role switch
        {
            NodeRole.Validator => WorkKind.LogWrites,
            NodeRole.Slim => WorkKind.Archive,
            _ => WorkKind.Checkpoints,
        },
        NodeCost.CheckpointConstant or NodeCost.CheckpointPerByte or NodeCost.CheckpointCopyPerByte =>
            node.Container.Store.Whole is null ? WorkKind.StateWrites : WorkKind.Checkpoints,
        NodeCost.FlushPerByte or NodeCost.StoreWritePerAccount => WorkKind.StateWrites,
        NodeCost.Collection => WorkKind.Collections,
        NodeCost.Submission or (>= NodeCost.HttpPerTransaction and <= NodeCost.TlsPerByte) => WorkKind.Requests,
        >= NodeCost.QueryPerAccount and <= NodeCost.GrpcPerAccount => WorkKind.Queries,
        _ => WorkKind.Runtime,
    };
}
