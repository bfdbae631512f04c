using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>What a founder remembers while its network is new, so that it can tell a node that has never run from one that is
/// down.</summary>
/// <param name="Version">The newest protocol version that the founder spoke then. The network is new until it uses that version.</param>
/// <param name="Met">The nodes that it has been connected to since, besides the other founders.</param>
public sealed record FoundingRecord(int Version, IReadOnlyList<NodeId> Met);
