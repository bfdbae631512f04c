using Aurigraph.Live.Threads;

namespace Aurigraph.Live.Tests.Threads;

public class WorkQueueTests
{
    [Fact]
    public void Work_is_taken_in_the_order_it_was_added()
    {
        var queue = new WorkQueue<int>();
        queue.Add(1);
        queue.Add(2);

        Assert.True(queue.TryTake(out int first));
        Assert.True(queue.TryTake(out int second));
        Assert.Equal((1, 2), (first, second));
    }

    [Fact]
    public async Task Sleeping_threads_wake_up_for_each_piece_of_work()
    {
        var queue = new WorkQueue<int>();
        Task<int>[] takers = [.. Enumerable.Range(0, 3)
            .Select(_ => Task.Factory.StartNew(() => queue.TryTake(out int work) ? work : -1, TaskCreationOptions.LongRunning))];

        for (int i = 1; i <= 3; i++)
            queue.Add(i);

        int[] taken = await Task.WhenAll(takers).WaitAsync(Stuck.After);
        Assert.Equal([1, 2, 3], taken.Order());
    }

    [Fact]
    public async Task After_completion_the_remaining_work_is_taken_and_threads_end()
    {
        var queue = new WorkQueue<int>();
        queue.Add(7);
        queue.Complete();
        queue.Add(8);

        Assert.True(queue.TryTake(out int work));
        Assert.Equal(7, work);
        Assert.False(await Task.Run(() => queue.TryTake(out _)).WaitAsync(Stuck.After));
    }

    [Fact]
    public async Task Work_that_is_added_together_reaches_as_many_threads()
    {
        WorkQueue<int> queue = new();
        using Barrier together = new(5);
        Task[] threads = [.. Enumerable.Range(0, 4).Select(_ => Task.Factory.StartNew(() =>
        {
            while (queue.TryTake(out int _))
                together.SignalAndWait();
        }, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default))];

        for (int round = 0; round < 100; round++)
        {
            queue.Add(1, 2, 3, 4);
            Assert.True(together.SignalAndWait(Stuck.After));
        }

        queue.Complete();
        await Task.WhenAll(threads);
    }
}
