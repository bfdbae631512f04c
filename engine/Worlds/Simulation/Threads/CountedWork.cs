using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>The work of a run from its start until an instant.</summary>
/// <param name="Nodes">The work of each node.</param>
/// <param name="Driver">The work of the load driver; null if it shares no host with the nodes.</param>
/// <param name="Hosts">The work of each host outside its containers; empty if the costs state none.</param>
public sealed record CountedWork(IReadOnlyDictionary<NodeId, WorkCounts> Nodes, WorkCounts? Driver, IReadOnlyList<WorkCounts> Hosts);
