using Aurigraph.Storage.States;

namespace Aurigraph.Storage.Faults;

/// <summary>The disk that a scenario states, in front of the faster one of a live run. A thread of a store reports what it has done, and
/// is blocked until the stated disk would have done the same. Safe to use from any thread.</summary>
public interface IEmulatedDisk
{
    /// <summary>The time for which the disk has been busy, for all nodes that share it, in nanoseconds.</summary>
    long BusyNanoseconds { get; }

    /// <summary>Carries out a read. Only what it gets from the real disk takes time, so the page cache keeps its effect.</summary>
    void Read(Action read);

    /// <summary>This thread has looked up accounts, within <see cref="Read"/> unless they were all cached.</summary>
    void LookedUp(LookupCost cost);

    /// <summary>This thread has written bytes. They take their time at its next sync, or at the end of its group of writes.</summary>
    void Wrote(long bytes);

    /// <summary>This thread has synced, for which the real disk took so many nanoseconds.</summary>
    void Synced(long nanoseconds);

    /// <summary>This thread has finished a group of writes.</summary>
    void EndWrites();
}
