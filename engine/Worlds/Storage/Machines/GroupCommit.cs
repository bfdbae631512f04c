using Akka.Actor;
using Aurigraph.Storage.Faults;

namespace Aurigraph.Storage.Machines;

/// <summary>What the thread of a store does with a group of writes: it stages them all, commits once, and then replies in their
/// order.</summary>
/// <param name="place">The folder, for errors.</param>
/// <param name="commit">Makes the staged writes durable.</param>
/// <param name="failed">Called once, on the writer's thread, if a write fails.</param>
/// <param name="counters">Counts writes.</param>
/// <param name="disk">Makes writes fail or hang; null if no faults are injected.</param>
public sealed class GroupCommit(string place, Action commit, Action<Exception> failed, StorageCounters counters, DiskGate? disk = null)
{
    /// <summary>The counters of the store.</summary>
    public StorageCounters Counters => counters;

    /// <summary>Makes a group durable. After an exception, the thread must call <see cref="Fail"/> and write nothing more.</summary>
    public void Write(ReadOnlySpan<IQueuedWrite> group)
    {
        long started = disk?.BeforeWrite() ?? 0;
        foreach (IQueuedWrite write in group)
            write.Stage();
        commit();
        disk?.AfterWrite(started);
    }

    /// <summary>Replies to a group that <see cref="Write"/> has made durable.</summary>
    public void Acknowledge(ReadOnlySpan<IQueuedWrite> group)
    {
        counters.Acknowledged(group.Length);
        foreach (IQueuedWrite write in group)
            write.ReplyTo?.Tell(write.Completion, ActorRefs.NoSender);
    }

    /// <summary>Reports the exception that has stopped the store.</summary>
    public void Fail(Exception failure) =>
        failed(failure as StorageException ?? new StoreFailedException(place, $"the store has stopped: {failure.Message}", failure));
}
