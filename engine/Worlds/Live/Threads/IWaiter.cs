using Aurigraph.Units;

namespace Aurigraph.Live.Threads;

/// <summary>Lets the thread of an <see cref="EventLoop"/> sleep.</summary>
internal interface IWaiter : IDisposable
{
    /// <summary>Sleeps until <see cref="Wake"/> is called, a watched socket has news, or an instant has come. It may return
    /// earlier.</summary>
    /// <param name="until">By the monotonic clock; <see cref="VirtualTime.Never"/> for no limit.</param>
    void Sleep(VirtualTime until);

    /// <summary>Tells the readers of the sockets that have news, without sleeping.</summary>
    /// <param name="hasSlept">Whether <see cref="Sleep"/> was just called, which has already asked the system.</param>
    void Dispatch(bool hasSlept);

    /// <summary>Ends the current sleep, or the next one. Any thread may call it, also after the waiter is disposed of.</summary>
    void Wake();
}
