using System.Diagnostics.CodeAnalysis;
using Aurigraph.Live.Time;
using Aurigraph.Units;

namespace Aurigraph.Live.Threads;

/// <summary>Sleeps in whole milliseconds and watches no sockets. For systems without <see cref="Epoll"/>.</summary>
internal sealed class PortableWaiter : IWaiter
{
    [SuppressMessage("Usage", "CA2213", Justification = "Other threads may signal it after the loop has ended; the finalizer frees it.")]
    private readonly AutoResetEvent _wakeUp = new(false);

    /// <inheritdoc/>
    public void Sleep(VirtualTime until) => _wakeUp.WaitOne(until == VirtualTime.Never
        ? Timeout.Infinite
        : (int)Math.Clamp(Math.Ceiling((until - MonotonicClock.Instance.Now).Milliseconds), 0, int.MaxValue));

    /// <inheritdoc/>
    public void Dispatch(bool hasSlept)
    {
    }

    /// <inheritdoc/>
    public void Wake() => _wakeUp.Set();

    /// <inheritdoc/>
    public void Dispose()
    {
    }
}
