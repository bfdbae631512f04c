using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Files;

/// <summary>The file system of one simulated node, with its page cache. It outlives the node's processes, which reach it through
/// <see cref="ProcessFiles"/>.</summary>
internal sealed class MemoryDisk
{
    private const int WorkPerFork = 2_000;
    private const int WorkPerCall = 300;
    private const int WorkPerByte = 3;

    /// <summary>The root folder.</summary>
    public MemoryFolder Root { get; private set; } = new();

    /// <summary>The requests that may fail now, once for each fault.</summary>
    public List<DiskRequests> Errors { get; } = [];

    /// <summary>The free room that it reports, in bytes.</summary>
    public long FreeBytes { get; set; } = long.MaxValue;

    /// <summary>The size that it reports, in bytes.</summary>
    public long Bytes { get; set; } = long.MaxValue;

    /// <summary>A count that grows with the files that were copied, the calls, and the bytes that were read. Its unit is a guess at a
    /// nanosecond of CPU time.</summary>
    public long Work { get; private set; }

    /// <summary>Counts a file call towards <see cref="Work"/>.</summary>
    public void CountCall(long bytesRead = 0) => Work += WorkPerCall + (WorkPerByte * bytesRead);

    /// <summary>Returns a copy in which the same things are durable, and on which no request fails.</summary>
    public MemoryDisk Fork()
    {
        Dictionary<object, object> forks = new(ReferenceEqualityComparer.Instance);
        return new MemoryDisk { Root = Root.Fork(forks), Work = WorkPerFork * forks.Count };
    }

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
