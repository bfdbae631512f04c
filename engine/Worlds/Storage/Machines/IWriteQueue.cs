namespace Aurigraph.Storage.Machines;

/// <summary>A thread that takes the writes that wait as one group, and passes it to its <see cref="GroupCommit"/>. Disposing completes
/// the queued writes.</summary>
public interface IWriteQueue : IDisposable
{
    /// <summary>Queues a write. Ignores it if the store has failed or is closed.</summary>
    void Enqueue(IQueuedWrite write);
}
