using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Traffic of one class between this node and one peer since the start. Bytes are the sum of
/// <see cref="NetworkMessage.WireSize"/>.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="Class">The traffic class.</param>
/// <param name="SentMessages">Messages accepted for sending.</param>
/// <param name="SentBytes">Their bytes.</param>
/// <param name="ReceivedMessages">Messages that arrived.</param>
/// <param name="ReceivedBytes">Their bytes.</param>
/// <param name="RefusedMessages">Messages refused because the buffer was full.</param>
/// <param name="LostBytes">Bytes accepted but lost with a connection before they reached the socket.</param>
/// <param name="QueuedBytes">Bytes queued now.</param>
/// <param name="Connections">Connections made to the peer.</param>
/// <param name="FailedAttempts">Failed attempts to connect.</param>
public readonly record struct LaneCounts(
    NodeId Peer, TrafficClass Class, long SentMessages, long SentBytes, long ReceivedMessages, long ReceivedBytes,
    long RefusedMessages, long LostBytes, long QueuedBytes, long Connections, long FailedAttempts);
