using Aurigraph.Units;

namespace Aurigraph.Consensus.Membership;

/// <summary>One step of a configuration change. Steps are idempotent. A step for <see cref="NodeId.None"/> has no effect.</summary>
/// <param name="Kind">What happens to the node.</param>
/// <param name="Node">The node.</param>
/// <param name="DiskGeneration">The disk generation of the node that becomes a member; 0 if disk generations are not used.</param>
public readonly record struct MemberChange(MemberChangeKind Kind, NodeId Node, long DiskGeneration = 0);
