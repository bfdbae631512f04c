namespace Aurigraph.Testbed.Budgets;

/// <summary>A Linux control group, which limits the resources of its processes.</summary>
internal interface IControlGroup
{
    /// <summary>Adds a process. Processes that it starts later belong to the group too.</summary>
    /// <exception cref="IOException">The process has ended.</exception>
    void Enter(int process);

    /// <summary>The folders that make up the group.</summary>
    IEnumerable<string> Folders { get; }

    /// <summary>Time for which the group was throttled because it had used up its CPU quota, in milliseconds.</summary>
    double ThrottledMs { get; }

    /// <summary>Number of processes killed because the group ran out of memory; null if the kernel does not count them.</summary>
    long? MemoryKills { get; }

    /// <summary>Prepares the group for quotas of single threads. Call it at most once, and before <see cref="SetQuota"/>. From then on, the
    /// quota of the group is certain to apply only to threads that have been limited or shared.</summary>
    /// <exception cref="IOException">The kernel does not support that.</exception>
    ThreadGroups DivideIntoThreads();

    /// <summary>Changes its CPU quota; null for none. It must never exceed the quota of the group around it.</summary>
    void SetQuota(CpuQuota? quota);

    /// <summary>Removes the group. All its processes must have ended.</summary>
    void Remove();
}
