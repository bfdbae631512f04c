using Akka.Dispatch;

namespace Aurigraph.Live.Threads;

/// <summary>Holds up an <see cref="EventLoop"/> for a fault. Thread-safe.</summary>
internal sealed class LoopPause(EventLoop loop) : IRunnable
{
    private readonly object _lock = new();
    private bool _isPaused;

    /// <summary>Holds up the loop after the work that is posted, or lets it continue.</summary>
    public void Set(bool isPaused)
    {
        lock (_lock)
        {
            _isPaused = isPaused;
            Monitor.PulseAll(_lock);
        }
        if (isPaused)
            loop.Post(this);
    }

    /// <inheritdoc/>
    public void Run()
    {
        lock (_lock)
        {
            while (_isPaused)
                Monitor.Wait(_lock);
        }
    }

    void IThreadPoolWorkItem.Execute() => Run();
}
