using Aurigraph.Testbed.Hosts;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Sessions;

/// <summary>Options of a live run.</summary>
/// <param name="InProcess">Whether all nodes run in this process.</param>
/// <param name="Keep">Folder to keep the files of the nodes in; null: they are deleted.</param>
/// <param name="Compare">Cost table for a projection; empty to measure one first; null for no projection.</param>
public sealed record LiveArguments(bool InProcess, string? Keep, string? Compare)
{
    /// <summary>Whether a projection is first fitted to a pilot run.</summary>
    public bool Pilot { get; init; } = true;

    /// <summary>The coordinator whose workers run the nodes; null to run them on this machine.</summary>
    public HostCluster? Cluster { get; init; }

    /// <summary>These options as arguments of <c>run</c>. <c>--keep</c> is left out, because it needs a new folder each time.</summary>
    public IReadOnlyList<string> Words()
    {
        List<string> words = ["--live"];
        if (InProcess)
            words.Add("--in-process");
        if (Compare is not null)
            words.Add("--compare");
        if (Compare is { Length: > 0 } costs)
            words.AddRange("--costs", costs);
        if (!Pilot)
            words.Add("--no-pilot");
        words.AddRange(Cluster?.Arguments ?? []);
        return words;
    }

    /// <summary>What the run does with the database of <c>live.postgres</c>.</summary>
    public ExportUse Export { get; init; }

    /// <summary>The options of a pilot before this run: it keeps no files, and leaves the database empty.</summary>
    internal LiveArguments ForPilot => this with { Keep = null, Export = ExportUse.Check };

    /// <summary>The first leader; none for that of a simulation if the network is emulated, or else for any.</summary>
    internal NodeId Leader { get; init; } = NodeId.None;
}
