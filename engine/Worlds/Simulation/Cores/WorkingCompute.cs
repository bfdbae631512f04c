using Akka.Actor;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>Carries out the work of jobs, whose time another port models. A real thread does it at some moment between the job's start and
/// its completion, so one of these two moments is drawn for each job.</summary>
/// <param name="timing">Models the time.</param>
/// <param name="draws">The source of randomness.</param>
/// <param name="actors">The provider of the node's actors.</param>
internal sealed class WorkingCompute(IComputePort timing, SeededGenerator draws, IActorRefProvider actors) : IComputePort
{
    private readonly Relay _relay = new(actors);

    /// <inheritdoc/>
    public void Run(in ComputeJob job, IActorRef replyTo, object completion)
    {
        if (job.Work is not null && draws.NextInt64(2) == 0)
        {
            timing.Run(job, _relay, new LateJob(job, replyTo, completion));
            return;
        }
        CarryOut(job);
        timing.Run(job, replyTo, completion);
    }

    /// <inheritdoc/>
    public bool IsShort(ComputeKind kind, long items, long bytes) => timing.IsShort(kind, items, bytes);

    /// <inheritdoc/>
    public void Charge(in ComputeJob job) => timing.Charge(job);

    /// <summary>Interleaves the lanes at random, as threads would. So a conflict that the node overlooks gives a wrong result.</summary>
    public void RunInParallel(IParallelBatch batch)
    {
        bool[] isBusy = new bool[batch.Lanes];
        while (!batch.IsDone)
        {
            int lane = (int)draws.NextInt64(batch.Lanes);
            if (isBusy[lane])
            {
                batch.Execute(lane);
                batch.Finish(lane);
                isBusy[lane] = false;
            }
            else if (batch.Ready > 0)
            {
                batch.Begin(lane);
                isBusy[lane] = true;
            }
            else if (!isBusy.Contains(true))
            {
                throw new InvariantException("the transactions of a batch wait for each other");
            }
        }
    }

    private static void CarryOut(in ComputeJob job)
    {
        int parts = job.PartsMax;
        for (int part = 0; part < parts; part++)
            job.Work?.Invoke(part, parts);
    }

    private sealed record LateJob(ComputeJob Job, IActorRef ReplyTo, object Completion);

    private sealed class Relay(IActorRefProvider provider) : MinimalActorRef
    {
        public override ActorPath Path { get; } = provider.RootPath / "late-jobs";

        public override IActorRefProvider Provider { get; } = provider;

        protected override void TellInternal(object message, IActorRef sender)
        {
            var late = (LateJob)message;
            CarryOut(late.Job);
            late.ReplyTo.Tell(late.Completion, ActorRefs.NoSender);
        }
    }
}
