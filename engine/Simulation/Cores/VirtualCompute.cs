using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>The compute port of one simulated node. It charges jobs to the container's cores according to the cost table. A job is split
/// over as many cores as it allows, but into pieces of at least a fifth of a quantum, since smaller pieces would add events and change
/// little. Before a batch is applied, the node waits for the accounts that the batch names.</summary>
internal sealed class VirtualCompute(
    Kernel kernel, CorePool cores, int node, CostTable costs, ApplyClock apply, StateReader state, int copies = 0)
    : IComputePort, IKernelEvent
{
    private readonly Pool<TellEvent> _tells = kernel.PoolOf<TellEvent>();
    private readonly long _pieceMin = Granularity.PieceNanosecondsMin(costs);

    /// <inheritdoc/>
    public void Run(in ComputeJob job, IActorRef replyTo, object completion)
    {
        if (job.Kind == ComputeKind.Apply)
            Apply(job, replyTo, completion);
        else
            Execute(CostOf(job), job, replyTo, completion);
    }

    /// <summary>A batch is applied.</summary>
    void IKernelEvent.Fire(long argument) => apply.Stop(kernel.Now);

    private void Apply(in ComputeJob job, IActorRef replyTo, object completion)
    {
        if (state.TakeUnfinished(job.Entry, job.Items) is { } lookup)
            apply.Start(kernel.Now, lookup.Await(new AccountsReady(this, job, replyTo, completion), kernel.Now));
        else
            Execute(CostOf(job), job, replyTo, completion);
    }

    private void OnAccountsReady(in ComputeJob job, IActorRef replyTo, object completion)
    {
        apply.Stop(kernel.Now);
        Execute(CostOf(job), job, replyTo, completion);
    }

    private void Execute(Duration cost, in ComputeJob job, IActorRef replyTo, object completion)
    {
        if (cost == Duration.Zero && !cores.IsPaused(node))
        {
            replyTo.Tell(completion);
            return;
        }
        int parallelism = (int)Math.Clamp(cost.Nanoseconds / _pieceMin, 1, job.Parallelism);
        bool applies = job.Kind == ComputeKind.Apply;
        if (applies)
            apply.Start(kernel.Now);
        cores.SubmitJob(node, cost, parallelism, TellEvent.From(_tells, replyTo, completion, before: applies ? this : null));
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

    private sealed class AccountsReady(VirtualCompute compute, ComputeJob job, IActorRef replyTo, object completion) : IKernelEvent
    {
        public void Fire(long argument) => compute.OnAccountsReady(job, replyTo, completion);
    }
}
