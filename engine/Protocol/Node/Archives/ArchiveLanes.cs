using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Archives;

/// <summary>Sends the messages of archives once their lane is up.</summary>
/// <param name="lanes">Tell whether it is.</param>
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
    /// <returns>False if the peer is away, or its lane is full. Null if the caller should try again.</returns>
    public bool? TrySend(NodeId peer, NetworkMessage message, Duration waited)
    {
        // Slim nodes connect to each other only when they have something to send.
        lanes.Connect(peer);
        if (lanes.VersionOf(peer, TrafficClass.Bulk) == 0)
            return waited < Patience ? null : false;
        return network.Send(peer, message, TrafficClass.Bulk) == SendResult.Accepted;
    }
}
