namespace Aurigraph.Testbed.Emulation;

/// <summary>What the emulation of hardware did in a run.</summary>
/// <param name="UsedCores">The cores that the threads within each container's budget used, on average over the planned window. It is empty
/// where the system does not show threads.</param>
/// <param name="DiskOverrunSeconds">The longest time for which the real disk was behind one of the emulated disks.</param>
public sealed record EmulationFacts(IReadOnlyDictionary<string, double> UsedCores, double DiskOverrunSeconds)
{
    /// <summary>Whether the kernel had quotas for the nodes.</summary>
    internal bool HasQuotas { get; init; }

    /// <summary>The busiest thread within the budgets; null where the system does not show threads.</summary>
    internal ThreadUse? BusiestThread { get; init; }
}
