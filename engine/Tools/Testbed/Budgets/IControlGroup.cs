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

    /// <summary>Limits its single threads; null if this version of control groups does not.</summary>
    ThreadGroups? Threads { get; }

    /// <summary>Changes its CPU quota, in cores. The quota of a group must never exceed the quota of the group around it.</summary>
    void SetCores(double cores);

    /// <summary>Removes the group. All its processes must have ended.</summary>
    void Remove();
}
