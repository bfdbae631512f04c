using Aurigraph.Units;

namespace Aurigraph.Runs.Live;

/// <summary>Options of a live run.</summary>
/// <param name="InProcess">Whether all nodes run in this process.</param>
/// <param name="Keep">Folder to keep the files of the nodes in; null: they are deleted.</param>
/// <param name="Compare">Cost table for a projection; empty to measure one first; null for no projection.</param>
public sealed record LiveArguments(bool InProcess, string? Keep, string? Compare)
{
    /// <summary>Whether a projection is first fitted to a pilot run.</summary>
    public bool Pilot { get; init; } = true;

    /// <summary>The first leader on an emulated network; none for that of a simulation of the scenario.</summary>
    internal NodeId Leader { get; init; } = NodeId.None;
}
