using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Tells a validator that it has a new connection to a peer.</summary>
/// <param name="Peer">The peer.</param>
internal sealed record Connected(NodeId Peer);
