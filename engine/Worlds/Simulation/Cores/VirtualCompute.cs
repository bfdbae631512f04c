using Akka.Actor;
using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Profiling;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>The compute port of one simulated node. It charges jobs to the container's cores according to the cost table. A job is split
/// over as many cores as it allows, but into pieces of at least a fifth of a quantum, since smaller pieces would add events and change
/// little.
/// <para>With <see cref="Threads"/>, a short job runs on the node's loop. Any other wakes threads, and its completion wakes the
/// loop. A handler takes no virtual time, so the next batch must wait until the batches that a handler applied are paid for.</para>
/// </summary>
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

    /// <inheritdoc cref="BatchTimes.Of"/>
    public BatchTimes? Batches { get; init; }

    /// <summary>Gets the CPU time of the jobs.</summary>
    public required NodeWork Work { get; init; }

    /// <summary>The most threads that execute a batch; at least 1.</summary>
    public int LanesMax { get; init; } = 1;

    /// <inheritdoc/>
    /// <remarks>Handlers apply no more batches while they owe more than a quantum, or they would work off a backlog in no time.</remarks>
    public bool IsShort(ComputeKind kind, long items, long bytes) =>
        RunsOnLoop(kind, items, bytes) && (kind != ComputeKind.Apply || apply.FreeAt <= kernel.Now + costs.Quantum);

    /// <inheritdoc/>
    public void Charge(in ComputeJob job)
    {
        Duration cost = CostOf(job);
        Book(Work.JobsOnLoop, job, cost);
        Threads!.Loop.Charge(Count(Threads.Meter, job, isOnLoop: true) + cost.Nanoseconds);
        if (job.Kind != ComputeKind.Apply)
            return;
        apply.Add(kernel.Now, cost * (1 / cores.SpeedOf(node)));
        state.Hold(job.Items);
    }

    /// <inheritdoc/>
    public void Run(in ComputeJob job, IActorRef replyTo, object completion)
    {
        if (job.HasCalls || !RunsOnLoop(job.Kind, job.Items, job.Bytes))
        {
            HandOver(job, replyTo, completion);
            return;
        }
        Charge(job);
        if (MustWait(job))
            kernel.PostAt(apply.FreeAt, TellEvent.From(_tells, replyTo, completion));
        else
            replyTo.Tell(completion);
    }

    /// <summary>A job is done. The argument is 1 if it applied a batch.</summary>
    void IKernelEvent.Fire(long argument)
    {
        if (argument == 1)
            apply.Stop(kernel.Now);
        Threads?.Loop.Charge(0);
    }

    /// <summary>A loop that is charged for more than a quantum at once would read no socket meanwhile. Costs that high describe a ledger
    /// that hands such work to other threads. Work of a paused process must wait, which it does as a job.</summary>
    private bool RunsOnLoop(ComputeKind kind, long items, long bytes) =>
        Threads is not null && kind is ComputeKind.Apply or ComputeKind.CloseBatch or ComputeKind.CheckDigest
        && NodeCosts.IsShortJob(kind == ComputeKind.Apply, items, bytes) && !cores.IsPaused(node)
        && !(kind == ComputeKind.Apply && apply.HasJob) && CostOf(new ComputeJob(kind, items, bytes, 1)) <= costs.Quantum;

    private bool MustWait(in ComputeJob job) => job.Kind == ComputeKind.Apply && apply.FreeAt > kernel.Now;

    private void HandOver(in ComputeJob job, IActorRef replyTo, object completion)
    {
        Duration cost = CostOf(job);
        Book(Work.JobsElsewhere, job, cost);
        bool applies = job.Kind == ComputeKind.Apply;
        if (applies)
            state.Hold(job.Items);
        if (Threads is { } threads)
        {
            threads.Loop.Charge(Count(threads.Meter, job, isOnLoop: false));
            int wanted = TimeOf(job) is { } time ? ParallelWork.Threads(time.ContractsNs, job.Items, LanesMax) : job.Parallelism;
            long sleepers = Math.Min(Math.Min(wanted, job.Items), PoolOf(job, threads).Idle);
            Duration waking = WorkMeter.Time(threads.HandOver(sleepers));
            // In a backlog, the hand-over still takes a core, but overlaps the batch before. It adds nothing to the time of applying.
            if (applies && apply.IsContinuing(kernel.Now) && cost > Duration.Zero)
                cores.SubmitJob(node, waking, 1, Unawaited.Instance);
            else
                cost += waking;
        }
        if (cost == Duration.Zero && !cores.IsPaused(node))
        {
            replyTo.Tell(completion);
            return;
        }
        if (applies)
            apply.Start(kernel.Now);
        var done = TellEvent.From(_tells, replyTo, completion, before: applies || Threads is not null ? this : null);
        if (MustWait(job))
            kernel.PostAt(apply.FreeAt, new WaitingJob(this, job, cost, done), apply.Crashes);
        else
            Submit(job, cost, done, apply.Crashes);
    }

    /// <summary>Gives a job to the threads, unless the node has crashed since it asked for the job.</summary>
    private void Submit(in ComputeJob job, Duration cost, TellEvent done, long crashes)
    {
        if (crashes != apply.Crashes)
            return;
        if (TimeOf(job) is not { } time)
        {
            Queue(job, cost, (int)Math.Clamp(cost.Nanoseconds / _pieceMin, 1, job.Parallelism), done);
            return;
        }
        // The first thread does the ledger's work, and the longest chain or its share of the contracts. The others take the rest.
        int lanes = ParallelWork.Threads(time.ContractsNs, job.Items, LanesMax);
        var rest = new Duration((long)(time.ContractsNs - Math.Max(time.ChainNs, time.ContractsNs / lanes)));
        if (rest.Nanoseconds < lanes)
        {
            Queue(job, cost, 1, done);
            return;
        }
        var both = new AfterBoth(done);
        Queue(job, cost - rest, 1, both);
        Queue(job, rest, lanes - 1, both);
    }

    private BatchTime? TimeOf(in ComputeJob job) => job.Batch is { } batch ? Batches?.For(batch) : null;

    private void Queue(in ComputeJob job, Duration cost, int parallelism, IKernelEvent done)
    {
        long argument = job.Kind == ComputeKind.Apply ? 1 : 0;
        if (Threads is null || cost == Duration.Zero)
            cores.SubmitJob(node, cost, parallelism, done, argument);
        else
            PoolOf(job, Threads).Submit(node, cost, parallelism, done, argument);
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
                meter.Count(Operation.VerifySignature, SingleChecksOf(job));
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

    private void Book(WorkTimes times, in ComputeJob job, Duration cost)
    {
        double contracts = job.HasCalls ? TimeOf(job)?.ContractsNs ?? 0 : 0;
        times[WorkKind.Contracts] += contracts;
        times[NodeWork.KindOf(job.Kind)] += cost.Nanoseconds - contracts;
    }

    /// <summary>How many checks of single signatures cost as much as a job's.</summary>
    private double SingleChecksOf(in ComputeJob job) =>
        job.ChecksInGroups ? job.Items * costs.VerifyShareAmong((double)job.Items / job.PartsMax) : job.Items;

    private Duration CostOf(in ComputeJob job)
    {
        double nanoseconds = job.Kind switch
        {
            ComputeKind.VerifySignatures => costs.VerifySignatureNs * SingleChecksOf(job),
            ComputeKind.ReceiveRequests => costs.RequestPerTransactionNs * job.Items,
            ComputeKind.SerialSection => costs.SerialNs(copies) * job.Items,
            ComputeKind.CloseBatch => (costs.BatchPerTransactionNs * job.Items) + costs.HashConstantNs + (costs.HashPerByteNs * job.Bytes),
            ComputeKind.CheckDigest => (costs.HashConstantNs * job.Bodies) + (costs.HashPerByteNs * job.Bytes),
            ComputeKind.Apply when TimeOf(job) is { } time => time.LedgerNs + time.ContractsNs,
            ComputeKind.Apply => costs.ApplyPerTransactionNs * job.Items,
            _ => throw new ArgumentOutOfRangeException(nameof(job), job.Kind, "No cost is known for this kind of job."),
        };
        return new Duration((long)Math.Round(nanoseconds));
    }

    private sealed class Unawaited : IKernelEvent
    {
        public static Unawaited Instance { get; } = new();

        public void Fire(long argument)
        {
            // The work only takes time from a core.
        }
    }

    private sealed class AfterBoth(IKernelEvent done) : IKernelEvent
    {
        private int _left = 2;

        public void Fire(long argument)
        {
            if (--_left == 0)
                done.Fire(argument);
        }
    }

    private sealed class WaitingJob(VirtualCompute compute, ComputeJob job, Duration cost, TellEvent done) : IKernelEvent
    {
        public void Fire(long argument) => compute.Submit(job, cost, done, crashes: argument);
    }
}
