using Akka.Actor;
using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>A processor that completes jobs at once, except for kinds that the test holds.</summary>
internal sealed class ControlledCompute : IComputePort
{
    private readonly List<(ComputeKind Kind, IActorRef ReplyTo, object Completion)> _held = [];

    /// <summary>Kinds that wait for <see cref="Complete"/>.</summary>
    public HashSet<ComputeKind> Holding { get; } = [];

    /// <summary>All jobs, in order.</summary>
    public List<ComputeJob> Jobs { get; } = [];

    /// <summary>Up to this many transactions need no job.</summary>
    public long ShortItems { get; set; }

    /// <summary>The work that handlers did themselves, in order.</summary>
    public List<ComputeJob> Charged { get; } = [];

    public void Charge(in ComputeJob job) => Charged.Add(job);

    public bool IsShort(ComputeKind kind, long items, long bytes) => items <= ShortItems;

    public void Run(in ComputeJob job, IActorRef replyTo, object completion)
    {
        Jobs.Add(job);
        job.Work?.Invoke(0, 1);
        if (Holding.Contains(job.Kind))
            _held.Add((job.Kind, replyTo, completion));
        else
            replyTo.Tell(completion);
    }

    /// <summary>Completes the n-th held job of a kind.</summary>
    public void Complete(ComputeKind kind, int position = 0)
    {
        (ComputeKind, IActorRef ReplyTo, object Completion) job = _held.Where(j => j.Kind == kind).ElementAt(position);
        _held.Remove(job);
        job.ReplyTo.Tell(job.Completion);
    }
}
