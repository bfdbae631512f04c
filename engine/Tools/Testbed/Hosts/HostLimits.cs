using Aurigraph.Measurement;
using Aurigraph.Testbed.Emulation;

namespace Aurigraph.Testbed.Hosts;

/// <summary>What the limits of the containers on a host did.</summary>
/// <param name="Warnings">Limits that are not enforced, containers that share cores, an export that did not finish, and a file system that
/// hides the disk.</param>
/// <param name="ThrottledMs">Time for which each container was throttled, in milliseconds.</param>
/// <param name="MemoryKills">Number of processes that were killed in each container because it ran out of memory.</param>
public sealed record HostLimits(
    IReadOnlyList<Warning> Warnings, IReadOnlyDictionary<string, double> ThrottledMs, IReadOnlyDictionary<string, long> MemoryKills)
{
    /// <summary>The speed of the host's cores during the load.</summary>
    public IReadOnlyList<SpeedRow> Speed { get; init; } = [];

    /// <summary>What the emulation of hardware did; null without one.</summary>
    public EmulationFacts? Emulation { get; init; }
}
