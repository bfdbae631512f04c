using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>How far the slowest node of a role is behind the committed log over time.</summary>
/// <param name="Node">The node that was furthest behind over the whole load.</param>
/// <param name="Entries">Committed entries that the slowest node had not applied, or not archived, at the end of each step of
/// <see cref="SteadinessSeries.StepSeconds"/>.</param>
public sealed record LagSeries(NodeId Node, IReadOnlyList<double> Entries)
{
    /// <summary>The first node of the role that needed a snapshot, because the log no longer had its entries; null if none did.</summary>
    public NodeId? Restored { get; init; }

    /// <summary>When that node took the snapshot, seconds from the start of the run.</summary>
    public double RestoredAtSeconds { get; init; }
}
