using Aurigraph.Experiment;
using Aurigraph.Live.Disks;
using Aurigraph.Measurement;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed.Emulation;

/// <summary>Finds out whether a live run without emulated disks did what the disks of its design could not have done.</summary>
internal static class FasterDisks
{
    /// <summary>A smaller difference in the time of a sync hardly shows in finality.</summary>
    private const double SyncGapMsMin = 1;

    /// <summary>The warning; null if the design's disks would have kept up.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="used">What each node used in the window.</param>
    /// <param name="window">The length of the window.</param>
    /// <param name="logWriteMs">The mean time of a durable write to a log; null if there was none.</param>
    public static Warning? Of(
        ExperimentDefinition experiment, IReadOnlyDictionary<NodeId, UsageSample> used, Duration window, double? logWriteMs)
    {
        StatedDisk[] disks = [.. StatedDisk.All(experiment)];
        double UseOf(StatedDisk disk) => disk.Containers.SelectMany(c => c.Nodes).Where(used.ContainsKey)
            .Sum(node => SecondsOf(used[node], disk.Speed)) * experiment.Live.Slowdown / window.Seconds;
        StatedDisk busiest = disks.MaxBy(UseOf)!;
        if (UseOf(busiest) > 1)
            return Said($"the nodes read and wrote {NumberFormat.Percent(UseOf(busiest))} of what the disk of {busiest.Owner} can");
        double syncMs = disks.Where(d => d.Containers.Any(c => c.Role == NodeRole.Validator)).Min(d => d.Speed.SyncLatency.Milliseconds);
        return experiment.Storage.Sync != SyncMode.None && syncMs - logWriteMs > SyncGapMsMin
            ? Said($"a durable write took {NumberFormat.Milliseconds(logWriteMs)} instead of {NumberFormat.Milliseconds(syncMs)}") : null;
    }

    private static double SecondsOf(UsageSample used, DiskModel disk)
    {
        long blocks = used.Store.DataBlocks + used.Store.OtherBlocks;
        double reading = blocks > 0 ? blocks * disk.SecondsPerRead((double)used.Store.BlockBytes / blocks) : 0;
        return reading + (used.WrittenBytes / disk.Writes.BytesPerSecond);
    }

    private static Warning Said(string finding) =>
        new(Warning.DisksFaster, $"The disks were faster than the design's: {finding}. Add --emulate-hardware.");
}
