using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>The compute port of one simulated node. It charges jobs to the container's cores according to the cost table. A job is split
/// over as many cores as it allows, but into pieces of at least a fifth of a quantum, since smaller pieces would add events and change
/// little.
/// <para>With <see cref="Threads"/>, a short job runs on the node's loop. Any other wakes threads, and its completion wakes the
/// loop.</para></summary>
internal sealed class VirtualCompute(
    Kernel kernel, CorePool cores, int node, CostTable costs, ApplyClock apply, StateReader state, int copies = 0)
    : IComputePort, IKernelEvent
{
    private readonly Pool<TellEvent> _tells = kernel.PoolOf<TellEvent>();
    private readonly long _pieceMin = Granularity.PieceNanosecondsMin(costs);

    /// <summary>The node's threads; null if the cost table does not describe them.</summary>
    public NodeThreads? Threads { get; init; }

    /// <summary>The load driver, if it shares a host with nodes.</summary>
    public SimulatedDriver? Driver { get; init; }

    /// <inheritdoc/>
    /// <remarks>A loop that is charged for more than a quantum at once would read no socket meanwhile. Costs that high describe a ledger
    /// that hands such work to other threads. Work of a paused process must wait, which it does as a job.</remarks>
    public bool IsShort(ComputeKind kind, long items, long bytes) =>
        Threads is not null && kind is ComputeKind.Apply or ComputeKind.CloseBatch or ComputeKind.CheckDigest
        && NodeCosts.IsShortJob(kind == ComputeKind.Apply, items, bytes) && !cores.IsPaused(node)
        && CostOf(new ComputeJob(kind, items, bytes, 1)) <= costs.Quantum;

    /// <inheritdoc/>
    public void Charge(in ComputeJob job)
    {
        Duration cost = CostOf(job);
        Threads!.Loop.Charge(Count(Threads.Meter, job, isOnLoop: true) + cost.Nanoseconds);
        if (job.Kind != ComputeKind.Apply)
            return;
        apply.Add(cost);
        state.Hold(job.Items);
    }

    /// <inheritdoc/>
    public void Run(in ComputeJob job, IActorRef replyTo, object completion)
    {
        if (IsShort(job.Kind, job.Items, job.Bytes))
        {
            Charge(job);
            replyTo.Tell(completion);
        }
        else
        {
            HandOver(job, replyTo, completion);
        }
    }

    /// <summary>A job is done. The argument is 1 if it applied a batch.</summary>
    void IKernelEvent.Fire(long argument)
    {
        if (argument == 1)
            apply.Stop(kernel.Now);
        Threads?.Loop.Charge(0);
    }

    private void HandOver(in ComputeJob job, IActorRef replyTo, object completion)
    {
        Duration cost = CostOf(job);
        bool applies = job.Kind == ComputeKind.Apply;
        if (applies)
            state.Hold(job.Items);
        if (Threads is { } threads)
        {
            threads.Loop.Charge(Count(threads.Meter, job, isOnLoop: false));
            long sleepers = Math.Min(Math.Min(job.Parallelism, job.Items), PoolOf(job, threads).Idle);
            cost += WorkMeter.Time(threads.HandOver(sleepers));
        }
        if (cost == Duration.Zero && !cores.IsPaused(node))
        {
            replyTo.Tell(completion);
            return;
        }
        int parallelism = (int)Math.Clamp(cost.Nanoseconds / _pieceMin, 1, job.Parallelism);
        if (applies)
            apply.Start(kernel.Now);
        var done = TellEvent.From(_tells, replyTo, completion, before: applies || Threads is not null ? this : null);
        if (Threads is null || cost == Duration.Zero)
            cores.SubmitJob(node, cost, parallelism, done, applies ? 1 : 0);
        else
            PoolOf(job, Threads).Submit(node, cost, parallelism, done, applies ? 1 : 0);
    }

    private static JobThreads PoolOf(in ComputeJob job, NodeThreads threads) =>
        job.IsAdmission ? threads.Pools.Admission : threads.Pools.Compute;

    /// <summary>Counts a job. Returns what the loop pays for its batch wherever the job runs, in nanoseconds.</summary>
    private double Count(WorkMeter meter, in ComputeJob job, bool isOnLoop)
    {
        if (job.Kind is ComputeKind.CloseBatch or ComputeKind.CheckDigest)
        {
            meter.Count(Operation.HashConstant, job.Bodies, isOnLoop);
            meter.Count(Operation.HashPerByte, job.Bytes, isOnLoop);
        }
        switch (job.Kind)
        {
            case ComputeKind.VerifySignatures:
                meter.Count(Operation.VerifySignature, job.Items);
                return 0;
            case ComputeKind.ReceiveRequests:
                meter.Count(Operation.RequestPerTransaction, job.Items);
                return 0;
            case ComputeKind.CloseBatch:
                Driver?.OnBatch();
                meter.Count(Operation.BatchPerTransaction, job.Items, isOnLoop);
                return meter.Cost(NodeCost.BatchConstant, 1, isOnLoop: true);
            case ComputeKind.Apply:
                meter.Count(Operation.ApplyPerTransaction, job.Items, isOnLoop);
                return meter.Cost(NodeCost.EntryConstant, job.Bodies, isOnLoop: true);
            default:
                return 0;
        }
    }

    private Duration CostOf(in ComputeJob job)
    {
        double nanoseconds = job.Kind switch
        {
            ComputeKind.VerifySignatures => costs.VerifySignatureNs * job.Items,
            ComputeKind.ReceiveRequests => costs.RequestPerTransactionNs * job.Items,
            ComputeKind.SerialSection => costs.SerialNs(copies) * job.Items,
            ComputeKind.CloseBatch => (costs.BatchPerTransactionNs * job.Items) + costs.HashConstantNs + (costs.HashPerByteNs * job.Bytes),
            ComputeKind.CheckDigest => (costs.HashConstantNs * job.Bodies) + (costs.HashPerByteNs * job.Bytes),
            ComputeKind.Apply => costs.ApplyPerTransactionNs * job.Items,
            _ => throw new ArgumentOutOfRangeException(nameof(job), job.Kind, "No cost is known for this kind of job."),
        };
        return new Duration((long)Math.Round(nanoseconds));
    }
}
