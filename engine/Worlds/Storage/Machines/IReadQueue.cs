namespace Aurigraph.Storage.Machines;

/// <summary>A thread that carries out reads in order. Disposing drops the queued reads.</summary>
public interface IReadQueue : IDisposable
{
    /// <summary>Whether no read is queued or running.</summary>
    bool IsIdle { get; }

    /// <summary>Queues a read. Ignores it if the thread has stopped.</summary>
    /// <param name="read">The read.</param>
    /// <param name="amount">How many bytes it reads, or how many accounts it looks up. A simulation takes the time from that.</param>
    void Enqueue(Action read, long amount = 0);
}
