using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Archives;

/// <summary>Sends the messages of archives only on a lane whose protocol version has them.</summary>
/// <param name="network">Tells the versions of lanes.</param>
/// <param name="port">Sends, with the faults that the node takes.</param>
internal sealed class ArchiveLanes(SocketNetwork network, INetworkPort port) : IArchiveLanes
{
    private const int LooksMax = 20;
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public long FrameBytes => network.BulkFrameBytes;

    /// <inheritdoc/>
    public async Task<bool> TrySendAsync(NodeId peer, NetworkMessage message, CancellationToken stop)
    {
        // Slim nodes connect to each other only when they have something to send.
        network.Connect(peer);
        for (int looks = 0; looks < LooksMax && !network.IsConnected(peer, TrafficClass.Bulk); looks++)
            await Task.Delay(LookInterval, stop).ConfigureAwait(false);
        return network.VersionOf(peer, TrafficClass.Bulk) >= ProtocolVersions.WithArchiveParts
            && port.Send(peer, message, TrafficClass.Bulk) == SendResult.Accepted;
    }
}
