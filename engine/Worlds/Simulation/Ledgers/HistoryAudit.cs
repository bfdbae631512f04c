using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Archives;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Checks that a network with archives loses history only if a validator has reported that its disk is down to its reserve, or
/// if a fault has destroyed data.</summary>
internal static class HistoryAudit
{
    /// <summary>Compares what the nodes say they have with what was committed. Returns the violation, if any. A retention may pass a gap
    /// before the archive has filled it. Its entries are then older than the retention, so the archive rightly does without them.</summary>
    public static string? Violation(SimulatedWorld world) => !HasExcuse(world)
        && world.Recorder.History.Lost(world.Experiment, countsOffered: world.Experiment.Storage.Retention is null) is { } lost
            ? $"{ArchiveAudit.Property}: entries {lost.First} to {lost.Last} are in no archive and on no validator, without a reason"
            : null;

    /// <summary>The gaps that must still be filled, as clauses. This shows that validators can also read what they say they have. With
    /// several archives, a retention may delete an entry before the others have it.</summary>
    public static IEnumerable<string> Backlog(SimulatedWorld world)
    {
        SimulatedNode[] archives = [.. world.Nodes.Where(node => DiskFootprint.Archives(node.Container.Definition))];
        if (HasExcuse(world) || (archives.Length > 1 && world.Experiment.Storage.Retention is not null)
            || world.Nodes.Any(node => node is { HasRun: true, IsUp: false, Id.Role: not NodeRole.Business }))
            return [];
        return archives.SelectMany(node => ((StoresOnFiles)node.Stores).Feed?.FindGaps() ?? [],
            (SimulatedNode node, ArchiveGap gap) => $"the archive of {node.Id} lacks {gap}, although no history may be lost");
    }

    private static bool HasExcuse(SimulatedWorld world)
    {
        ExperimentDefinition experiment = world.Experiment;
        bool canFill = DiskFootprint.Disks(experiment.Deployment).Any(disk => disk.Size is not null);
        return (canFill && world.Recorder.History.HasReachedReserve) || experiment.Storage.Sync == SyncMode.None
            || world.Nodes.Any(node => node is { Wipes: > 0, Id.Role: not NodeRole.Business })
            || experiment.Faults.Any(fault => fault is CrashFault { Repair: not null });
    }
}
