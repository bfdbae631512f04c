namespace Aurigraph.Experiment;

/// <summary>How the CPU use of a container is limited.</summary>
public enum CpuLimit
{
    /// <summary>The container has cores of its own and runs on no others.</summary>
    Pinned,

    /// <summary>The container may use every core of its host, up to so many core seconds per second. When it has used the quota of a
    /// period, it stops until the next period.</summary>
    Quota,
}
