using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Recording;

/// <summary>How long each part of a world's hardware has worked, up to one instant. Two readings tell whether anything was busy.</summary>
internal sealed class HardwareActivity(SimulatedWorld world)
{
    private const double BusyShare = 0.5;

    private readonly UsageSnapshot _usage = UsageSnapshot.Of(world);
    private readonly PartUsage _parts = new(world);

    // A connection whose window is full carries all that its path allows.
    private readonly long _windowWaitNanoseconds = world.Network.WindowWaits().Sum(wait => wait.Waited.Nanoseconds);

    /// <summary>Whether a core, disk, NIC, link or connection worked for over half of the time since an earlier reading.</summary>
    public bool IsBusySince(HardwareActivity earlier)
    {
        Duration half = (_usage.At - earlier._usage.At) * BusyShare;
        return _windowWaitNanoseconds - earlier._windowWaitNanoseconds > half.Nanoseconds
            || _parts.Since(earlier._parts).Any(part => part.Utilisation > BusyShare)
            || Enumerable.Range(0, _usage.Containers.Count).Any(container => IsBusy(container, earlier._usage, half));
    }

    private bool IsBusy(int container, UsageSnapshot earlier, Duration half)
    {
        (Cores.CoreUsage cores, Network.LaneUsage egress, Network.LaneUsage ingress, Disk.DiskUsage disk) = _usage.Containers[container];
        Cores.CoreUsage coresBefore = earlier.Containers[container].Cores;
        return cores.Busy - coresBefore.Busy + (cores.Throttled - coresBefore.Throttled) > half
            || cores.UtilisationSince(coresBefore) > BusyShare
            || egress.UtilisationSince(earlier.Containers[container].Egress) > BusyShare
            || ingress.UtilisationSince(earlier.Containers[container].Ingress) > BusyShare
            || disk.UtilisationSince(earlier.Containers[container].Disk) > BusyShare;
    }
}
