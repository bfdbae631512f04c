using Akka.Dispatch;
using Aurigraph.Live.Threads;
using Aurigraph.Live.Time;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients;

namespace Aurigraph.Live.Load.Clients;

/// <summary>Runs the clients that a simulation also has, on one thread and by the monotonic clock. An action that runs late still sees the
/// instant for which it was posted, so the clients catch up and lose none of their arrivals.</summary>
/// <param name="start">The start of the load.</param>
internal sealed class ClientLoop(VirtualTime start) : IClientClock
{
    private readonly EventLoop _loop = new("clients");
    private readonly TaskCompletionSource _stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <inheritdoc/>
    public VirtualTime Now { get; private set; }

    /// <summary>The start of the load, by the monotonic clock.</summary>
    public VirtualTime Start => start;

    /// <summary>How late the running action is; negative before the start.</summary>
    public Duration Lateness => MonotonicClock.Instance.Now - start - (Now - VirtualTime.Zero);

    /// <summary>Completes after the last action.</summary>
    public Task Stopped => _stopped.Task;

    /// <inheritdoc/>
    /// <remarks>Any thread may call it.</remarks>
    public void At(VirtualTime time, Action action) => _loop.PostAt(start + (time - VirtualTime.Zero), new Work(this, time, action));

    /// <summary>Runs an action after those that are due by now. Any thread may call it.</summary>
    public void Post(Action action) =>
        At(VirtualTime.Zero + Duration.Max(Duration.Zero, MonotonicClock.Instance.Now - start), action);

    /// <summary>Runs a last action soon, and ends the thread. Later calls do nothing.</summary>
    public void Stop(Action last) => _loop.Post(new Work(this, VirtualTime.Zero, () =>
    {
        last();
        _stopped.SetResult();
        _loop.Stop();
    }));

    private sealed class Work(ClientLoop loop, VirtualTime time, Action action) : IRunnable
    {
        public void Run()
        {
            if (loop.Stopped.IsCompleted)
                return;
            loop.Now = VirtualTime.Max(loop.Now, time);
            action();
        }

        void IThreadPoolWorkItem.Execute() => Run();
    }
}
