using Akka.Actor;
using Aurigraph.Live.Compute;
using Aurigraph.Node.Ports;

namespace Aurigraph.Live.Tests.Threads;

public sealed class ThreadedComputeTests
{
    [Fact]
    public async Task A_batch_is_applied_while_signatures_of_submissions_are_still_being_checked()
    {
        var applied = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var wasOvertaken = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var compute = new ThreadedCompute(threads: 1, wasOvertaken.SetException);
        void Check(int part, int parts) => wasOvertaken.SetResult(applied.Task.Wait(Stuck.After, CancellationToken.None));

        compute.Run(new ComputeJob(ComputeKind.VerifySignatures, 1, 1, 1, Check) { IsAdmission = true }, ActorRefs.Nobody, this);
        compute.Run(new ComputeJob(ComputeKind.Apply, 100_000, 1, 1, (_, _) => applied.SetResult()), ActorRefs.Nobody, this);

        Assert.True(await wasOvertaken.Task);
    }
}
