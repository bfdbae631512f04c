using System.Collections.Concurrent;
using Aurigraph.Runs.Jobs;

namespace Aurigraph.Runs.Tests.Jobs;

public sealed class YieldingRunnerTests
{
    [Fact]
    public async Task A_direct_job_overtakes_waiting_jobs_and_a_cancelled_one_takes_no_slot()
    {
        var local = new LocalRunner(1);
        var yielding = new YieldingRunner(local);
        using var start = new ManualResetEventSlim();
        using var cancel = new CancellationTokenSource();
        ConcurrentQueue<string> order = new();
        Task first = yielding.RunAsync(new Noted("first", start, order), CancellationToken.None);
        Task cancelled = yielding.RunAsync(new Noted("cancelled", start, order), cancel.Token);
        Task last = yielding.RunAsync(new Noted("last", start, order), CancellationToken.None);
        Task direct = local.RunAsync(new Noted("direct", start, order), CancellationToken.None);

        await cancel.CancelAsync();
        start.Set();
        await Task.WhenAll(first, last, direct).WaitAsync(Stuck.After);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        Assert.Equal(["first", "direct", "last"], order);
    }

    private sealed record Noted(string Name, ManualResetEventSlim Start, ConcurrentQueue<string> Order) : IJob<string>
    {
        public string Run(CancellationToken cancellation)
        {
            Start.Wait(cancellation);
            Order.Enqueue(Name);
            return Name;
        }
    }
}
