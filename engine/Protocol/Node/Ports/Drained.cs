using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>Tells a sender whose message was refused that the buffer for this peer has room again.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="Class">The traffic class whose buffer was full.</param>
public sealed record Drained(NodeId Peer, TrafficClass Class);
