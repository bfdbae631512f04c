using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Archives;

/// <summary>The bulk lanes between slim nodes, as far as archives use them.</summary>
internal interface IArchiveLanes
{
    /// <summary>The largest message, bytes.</summary>
    long FrameBytes { get; }

    /// <summary>Sends a message, which may still be lost. False if the peer is away or too old, or its lane is full.</summary>
    Task<bool> TrySendAsync(NodeId peer, NetworkMessage message, CancellationToken stop);
}
