using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>Nodes that fell behind and did not catch up.</summary>
/// <param name="Nodes">The nodes, by ID; at least one.</param>
/// <param name="Finding">How far they were behind, as a sentence.</param>
public sealed record StrandedNodes(IReadOnlyList<NodeId> Nodes, string Finding);
