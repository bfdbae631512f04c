using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Files;

/// <summary>The file system of one simulated node, with its page cache. It outlives the node's processes, which reach it through
/// <see cref="ProcessFiles"/>.</summary>
internal sealed class MemoryDisk
{
    /// <summary>The root folder.</summary>
    public MemoryFolder Root { get; private set; } = new();

    /// <summary>The requests that may fail now, once for each fault.</summary>
    public List<DiskRequests> Errors { get; } = [];

    /// <summary>The free room that it reports, in bytes.</summary>
    public long FreeBytes { get; set; } = long.MaxValue;

    /// <summary>Replaces the disk with an empty one.</summary>
    public void Wipe() => Root = new MemoryFolder();

    /// <summary>Replaces the disk with a new one, and copies a backup to it without a sync.</summary>
    public void Restore(MemoryFolder backup) => Root = backup.Copy();

    /// <summary>The power fails while no process runs. Returns what was lost.</summary>
    public PowerCut CutPower(SeededGenerator draws)
    {
        var cut = new PowerCut(draws);
        Root.CutPower(cut);
        return cut;
    }
}
