using System.Collections.Concurrent;
using Akka.Dispatch;
using Aurigraph.Live.Tests.Network;
using Aurigraph.Live.Threads;
using Aurigraph.Live.Time;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Threads;

public sealed class EventLoopTests : IDisposable
{
    private readonly EventLoop _loop = new("test");
    private readonly ConcurrentQueue<int> _done = new();

    public void Dispose() => _loop.Stop();

    [Fact]
    public async Task Work_from_other_threads_is_never_missed()
    {
        // Each round lets the loop fall asleep, so the next one races with that.
        for (int round = 0; round < 5_000; round++)
        {
            var ran = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _loop.Post(new ActionRunnable(ran.SetResult));
            await ran.Task.WaitAsync(Wait.Deadline);
        }
        _loop.Post(Noting(1));
        _loop.Post(Noting(2));

        await Wait.UntilAsync(() => _done.Count == 2, "both have run");
        Assert.Equal([1, 2], _done);
    }

    [Fact]
    public async Task An_earlier_timer_ends_the_wait_for_a_later_one_and_does_not_fire_early()
    {
        _loop.PostAt(MonotonicClock.Instance.Now + Duration.FromSeconds(3_600), Noting(1));
        VirtualTime due = MonotonicClock.Instance.Now + Duration.FromMilliseconds(20);
        var fired = new TaskCompletionSource<VirtualTime>(TaskCreationOptions.RunContinuationsAsynchronously);

        _loop.PostAt(due, new ActionRunnable(() => fired.SetResult(MonotonicClock.Instance.Now)));

        Assert.True(await fired.Task.WaitAsync(Wait.Deadline) >= due);
        Assert.Empty(_done);
    }

    [Fact]
    public async Task Work_that_never_ends_does_not_starve_timers()
    {
        void Again() => _loop.Post(new ActionRunnable(Again));
        Again();

        _loop.PostAt(MonotonicClock.Instance.Now + Duration.FromMilliseconds(5), Noting(1));

        await Wait.UntilAsync(() => !_done.IsEmpty, "the timer has fired");
        Assert.Equal([1], _done);
    }

    [Fact]
    public async Task A_pause_holds_back_later_work_until_it_ends()
    {
        var pause = new LoopPause(_loop);
        _loop.Post(Noting(1));
        pause.Set(isPaused: true);
        _loop.Post(Noting(3));
        await Wait.UntilAsync(() => !_done.IsEmpty, "the earlier work has run");

        _done.Enqueue(2);
        pause.Set(isPaused: false);

        await Wait.UntilAsync(() => _done.Count == 3, "the later work has run");
        Assert.Equal([1, 2, 3], _done);
    }

    private ActionRunnable Noting(int number) => new(() => _done.Enqueue(number));
}
