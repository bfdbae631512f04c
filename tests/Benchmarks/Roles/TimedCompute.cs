using Akka.Actor;
using Aurigraph.Calibration.Clocks;
using Aurigraph.Node.Ports;

namespace Aurigraph.Benchmarks.Roles;

/// <summary>Adds up the CPU time of applying. A node applies one job at a time, but on any thread.</summary>
internal sealed class TimedCompute(IComputePort compute) : IComputePort
{
    private long _applying;

    public long ApplyingNanoseconds => Interlocked.Read(ref _applying);

    public bool IsShort(ComputeKind kind, long items, long bytes) => compute.IsShort(kind, items, bytes);

    public void Run(in ComputeJob job, IActorRef replyTo, object completion) =>
        compute.Run(job is { Kind: ComputeKind.Apply, Work: { } work } ? job with { Work = Timed(work) } : job, replyTo, completion);

    private Action<int, int> Timed(Action<int, int> work) => (part, parts) =>
    {
        long start = ThreadClock.Nanoseconds;
        work(part, parts);
        Interlocked.Add(ref _applying, ThreadClock.Nanoseconds - start);
    };
}
