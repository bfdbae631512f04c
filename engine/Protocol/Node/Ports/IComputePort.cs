using Akka.Actor;
using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>The CPU of one node.</summary>
public interface IComputePort
{
    /// <summary>Runs a job outside the message handlers and sends <paramref name="completion"/> to <paramref name="replyTo"/> when it is
    /// done. A job without cost completes immediately.</summary>
    void Run(in ComputeJob job, IActorRef replyTo, object completion);

    /// <summary>Whether work is so short that the caller may do it in its message handler, without a job and a completion. The caller then
    /// reports it with <see cref="Charge"/>.</summary>
    /// <param name="kind">The kind of work.</param>
    /// <param name="items">Number of transactions it covers.</param>
    /// <param name="bytes">Number of bytes it reads.</param>
    bool IsShort(ComputeKind kind, long items, long bytes) => false;

    /// <summary>Reports short work that a handler has done itself. A modelled CPU charges for it; a real one has spent the time.</summary>
    void Charge(in ComputeJob job)
    {
    }

    /// <summary>Executes all transactions of a batch before it returns. Only for the work of a job.</summary>
    void RunInParallel(IParallelBatch batch)
    {
        while (!batch.IsDone)
        {
            batch.Begin(0);
            batch.Execute(0);
            batch.Finish(0);
        }
    }

    /// <summary>Keeps the calling thread busy for a CPU time, in place of a contract. A modelled CPU has charged the job for it.</summary>
    void Spend(Duration cpu)
    {
    }
}
