using Aurigraph.Live.Warming;

namespace Aurigraph.Live.Tests.Warming;

public class WarmUpTests
{
    [Fact]
    public async Task A_process_is_warm_once_its_work_is_done_and_the_compiler_has_become_idle()
    {
        TaskCompletionSource work = new();
        Queue<long> compiledInEachPause = new([400, 90, 3, 500]);
        long compiled = 0;

        Task warm = WarmUp.WaitAsync(work.Task, () => compiled, () => Task.FromResult(compiled += compiledInEachPause.Dequeue()), default);

        Assert.False(warm.IsCompleted);
        work.SetResult();
        await warm;
        Assert.Equal([500], compiledInEachPause);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_limit_ends_a_warm_up_whose_work_or_compiler_never_finishes(bool isWorkDone)
    {
        using CancellationTokenSource limit = new();
        Task never = new TaskCompletionSource().Task, work = isWorkDone ? Task.CompletedTask : never;
        long compiled = 0;

        Task warm = WarmUp.WaitAsync(work, () => compiled += 1_000, () => never.WaitAsync(limit.Token), limit.Token);

        Assert.False(warm.IsCompleted);
        await limit.CancelAsync();
        await warm.WaitAsync(Stuck.After);
    }
}
