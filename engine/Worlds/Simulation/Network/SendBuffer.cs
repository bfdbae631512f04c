using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Network;

/// <summary>
/// The send buffer of a connection. It refuses messages while it is full, and tells the sender when there is room again.
/// <para>Message batching: messages to the same peer wait for each other and are sent as one bundle. A bundle is sent when its first
/// message has waited for the maximum delay, when it has the maximum number of messages, or when it fills a chunk. A message that fills a
/// chunk by itself therefore does not wait. All kinds of messages wait, including heartbeats and votes.</para>
/// </summary>
internal sealed class SendBuffer(Connection connection, VirtualNetwork network, NodeIncarnation sender, TrafficClass trafficClass)
{
    private readonly List<NetworkMessage> _bundle = [];
    private long _bundles;
    private bool _isNoticeDue;
    private bool _memoryRetryPosted;

    /// <summary>Bytes that have not entered the wire, including those of gathered messages.</summary>
    internal long Bytes { get; private set; }

    /// <summary>The number of gathered messages: those that wait for others to be sent with them.</summary>
    internal int Gathered => _bundle.Count;

    /// <summary>Bytes of the gathered messages, before compression.</summary>
    internal long GatheredBytes { get; private set; }

    /// <summary>Takes a message, or refuses it. A message larger than the buffer is accepted when the buffer is empty.</summary>
    internal SendResult Enqueue(NetworkMessage message)
    {
        long size = message.WireSize;
        if (size <= 0)
        {
            throw new ArgumentException(
                $"A {message.GetType().Name} has a wire size of {size} bytes; a message has at least one.", nameof(message));
        }
        if (Bytes > 0 && Bytes + network.OnWire(message, size) > network.PeerBuffer)
        {
            _isNoticeDue = true;
            return Refuse();
        }
        NetworkMemory? memory = trafficClass == TrafficClass.Bulk ? sender.Memory : null;
        if (memory is not null && !memory.TryHold(message, size))
            return RefuseForMemory();
        if (network.GathersMessages)
            Bundle(message, size);
        else
            connection.Append(message, size);
        return SendResult.Accepted;
    }

    /// <summary>Counts bytes that were queued for the wire.</summary>
    internal void Add(long bytes) => Bytes += bytes;

    /// <summary>Counts bytes that entered the wire or were lost. Call <see cref="NotifyDrained"/> afterwards.</summary>
    internal void Remove(long bytes) => Bytes -= bytes;

    /// <summary>Posts the notice that a refused sender is waiting for, once half of the buffer is free. It is an event of its own, never a
    /// call from within a send.</summary>
    internal void NotifyDrained()
    {
        if (!_isNoticeDue || Bytes > network.PeerBuffer / 2)
            return;
        _isNoticeDue = false;
        connection.Post(network.Kernel.Now, ConnectionEvent.DrainedNotice);
    }

    /// <summary>A sender that was refused for lack of memory can try again.</summary>
    internal void OnMemoryRetry()
    {
        _memoryRetryPosted = false;
        _isNoticeDue = true;
        NotifyDrained();
    }

    /// <summary>The first message of a bundle has waited for the maximum delay.</summary>
    /// <param name="bundle">The number of bundles sent before.</param>
    internal void OnGatheringEnds(long bundle)
    {
        if (bundle == _bundles && connection.IsOpen)
            SendGathered();
    }

    /// <summary>Queues the gathered messages as one. On a connection that is being closed, they are then lost with the rest.</summary>
    internal void SendGathered()
    {
        if (_bundle.Count == 0)
            return;
        NetworkMessage message = _bundle.Count == 1 ? _bundle[0] : new MessageBundle([.. _bundle], GatheredBytes);
        long size = GatheredBytes;
        sender.Node.Counts.BundledMessages += _bundle.Count - 1;
        _bundle.Clear();
        GatheredBytes = 0;
        Bytes -= size;
        _bundles++;
        connection.Append(message, size);
    }

    private void Bundle(NetworkMessage message, long size)
    {
        if (_bundle.Count == 0)
            connection.Post(network.Kernel.Now + network.Batching.MaxDelay, ConnectionEvent.GatheringEnds, _bundles);
        _bundle.Add(message);
        GatheredBytes += size;
        Bytes += size;
        if (_bundle.Count >= network.Batching.MaxMessages || GatheredBytes >= network.Chunk)
            SendGathered();
    }

    private SendResult Refuse()
    {
        sender.Node.Counts.RefusedMessages++;
        return SendResult.Full;
    }

    /// <summary>The container has no memory for the message. The network does not see when memory becomes free, so it tells the sender to
    /// try again after a fixed pause. If the refusal killed the container, the message is lost with it.</summary>
    private SendResult RefuseForMemory()
    {
        if (sender.IsClosed)
        {
            Refuse();
            return SendResult.Accepted;
        }
        if (!_memoryRetryPosted)
        {
            _memoryRetryPosted = true;
            connection.Post(network.Kernel.Now + VirtualNetwork.MemoryRetryPause, ConnectionEvent.MemoryRetry);
        }
        return Refuse();
    }
}
