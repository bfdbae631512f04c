using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Archives;

/// <summary>Sends the messages of archives only on a lane whose protocol version has them.</summary>
/// <param name="lanes">Tell their versions.</param>
/// <param name="network">Sends.</param>
internal sealed class ArchiveLanes(IPeerLanes lanes, INetworkPort network)
{
    /// <summary>The pause between two attempts while a lane is down.</summary>
    public static readonly Duration RetryAfter = Duration.FromMilliseconds(100);

    private static readonly Duration Patience = Duration.FromSeconds(2);

    /// <summary>Tries to send a message, which may still be lost.</summary>
    /// <param name="peer">Another node.</param>
    /// <param name="message">The message.</param>
    /// <param name="waited">The time since the first attempt.</param>
    /// <returns>False if the peer is away or too old, or its lane is full. Null if the caller should try again.</returns>
    public bool? TrySend(NodeId peer, NetworkMessage message, Duration waited)
    {
        // Slim nodes connect to each other only when they have something to send.
        lanes.Connect(peer);
        int version = lanes.VersionOf(peer, TrafficClass.Bulk);
        if (version == 0 && waited < Patience)
            return null;
        return version >= PeerVersions.WithArchiveParts && network.Send(peer, message, TrafficClass.Bulk) == SendResult.Accepted;
    }
}
