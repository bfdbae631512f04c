using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Packing;

/// <summary>How the lanes of a node batch and compress its messages.</summary>
/// <param name="Batching">How long a message waits for others, and for how many.</param>
/// <param name="CompressesFrom">The size from which a bundle is compressed; null if none is.</param>
/// <param name="After">Runs an action after some time.</param>
internal sealed record PackingOptions(MessageBatching Batching, ByteCount? CompressesFrom, Action<Duration, Action> After);

/// <summary>Batches and compresses the messages of one lane, by the rules of a simulation. A bundle is sent when its first message has
/// waited long enough, when it has enough messages, or when it fills a chunk. Thread-safe.</summary>
/// <param name="network">The settings of the node's network.</param>
/// <param name="options">How to batch and compress.</param>
/// <param name="peer">The receiver.</param>
/// <param name="trafficClass">The lane.</param>
/// <param name="queue">Its queue, whose bound includes the messages that wait here.</param>
internal sealed class LanePacker(
    SocketNetworkOptions network, PackingOptions options, NodeId peer, TrafficClass trafficClass, SendQueue queue)
{
    private readonly Lock _gate = new();
    private readonly List<NetworkMessage> _bundle = [];
    private long _bytes;

    // Counts the bundles that were sent, so that a late timer does not cut the next one short.
    private long _sent;

    /// <summary>Takes a message that fits into a frame, or refuses it.</summary>
    public SendResult Send(NetworkMessage message)
    {
        lock (_gate)
        {
            if (_bytes + message.WireSize > network.MaxFrameOf(trafficClass).Bytes)
                Flush();
            if (!queue.Admits(message.WireSize, waiting: _bytes))
            {
                // The queue announces room only for what it holds itself.
                Flush();
                return SendResult.Full;
            }
            _bundle.Add(message);
            _bytes += message.WireSize;
            (Duration delay, int most) = options.Batching;
            if (delay == Duration.Zero || _bundle.Count >= most || _bytes >= network.Chunk.Bytes)
                Flush();
            else if (_bundle.Count == 1)
                FlushAfter(delay, _sent);
            return SendResult.Accepted;
        }
    }

    private void FlushAfter(Duration delay, long bundle) => options.After(delay, () =>
    {
        lock (_gate)
        {
            if (bundle == _sent)
                Flush();
        }
    });

    private void Flush()
    {
        if (_bundle.Count == 0)
            return;
        bool compresses = _bytes >= options.CompressesFrom?.Bytes;
        if (compresses && PackedFrames.Pack(network.Self, peer, _bundle, (int)_bytes) is { } payload)
            queue.AddAdmitted(PackedFrames.FrameType, payload);
        else
            queue.AddAdmitted(network.Self, peer, _bundle);
        _bundle.Clear();
        (_bytes, _sent) = (0, _sent + 1);
    }
}
