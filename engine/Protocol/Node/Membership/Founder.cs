using Aurigraph.Units;

namespace Aurigraph.Node.Membership;

/// <summary>A founder: an initial voter of a cluster.</summary>
/// <param name="Node">The validator.</param>
/// <param name="DiskGeneration">Its disk generation when the cluster was founded.</param>
public readonly record struct Founder(NodeId Node, long DiskGeneration);
