using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Events;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Files;

/// <summary>Names of the rare things that happen to simulated files.</summary>
public static class SimulatedRarePaths
{
    /// <summary>A process is killed between two file calls of a group of writes.</summary>
    public const string WriteInterrupted = "killed in a write";

    /// <summary>A process is killed between two file calls of its start.</summary>
    public const string StartInterrupted = "killed in a start";

    /// <summary>A fault of the disk makes a start fail.</summary>
    public const string StartFailed = "start failed";

    /// <summary>A power cut loses sectors of a file, or its length.</summary>
    public const string ContentLost = "power cut lost sectors";

    /// <summary>A power cut undoes the creation, renaming or deletion of a file.</summary>
    public const string NameLost = "power cut lost a file name";

    /// <summary>A copy of a disk is started after a kill or a power cut at a sampled file call.</summary>
    public const string CopyCrashed = "copy crashed";

    /// <summary>A copy of a disk is started after damage to one of its records or files.</summary>
    public const string CopyDamaged = "copy damaged";

    /// <summary>All of them, and the <see cref="RarePaths"/> of the stores.</summary>
    public static IReadOnlyList<string> All { get; } =
    [
        WriteInterrupted, StartInterrupted, StartFailed, ContentLost, NameLost, CopyCrashed, CopyDamaged, .. RarePaths.All,
        .. Enum.GetValues<FolderPart>().Select(Repair),
    ];

    /// <summary>A part of a data folder needs a repair.</summary>
    internal static string Repair(FolderPart part) => $"repair {part.ToString().ToLowerInvariant()}";
}

/// <summary>A node, or its disk, has taken one of the <see cref="SimulatedRarePaths.All">rare paths</see>.</summary>
/// <param name="Node">The node.</param>
/// <param name="Path">The name of the path.</param>
public sealed record RarePathTaken(NodeId Node, string Path) : NodeEvent(Node)
{
    /// <inheritdoc/>
    public override string Text => $"stores: {Path}";
}
