using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>One incarnation of a node, from its start to its crash: its network port, its receiver and its connections. Each incarnation
/// has its own connections, so messages of an earlier one never reach the next.</summary>
internal sealed class NodeIncarnation(
    VirtualNetwork network, NetworkNode node, INetworkReceiver receiver, IMemoryPort? memory) : INetworkPort
{
    private readonly List<Connection> _draining = [];
    private readonly List<Connection> _open = [];
    private readonly NodeMap<(Connection? Control, Connection? Bulk)> _outgoing = new();

    internal NetworkNode Node { get; } = node;

    internal INetworkReceiver Receiver { get; } = receiver;

    /// <summary>The memory that the network uses for this incarnation; null when memory is not counted.</summary>
    internal NetworkMemory? Memory { get; } = memory is null ? null : new NetworkMemory(network.Kernel, memory);

    /// <summary>Whether the incarnation has ended.</summary>
    internal bool IsClosed { get; private set; }

    /// <summary>The connections to peers, and those from dead peers whose last messages are still in transit to this node.</summary>
    internal IEnumerable<Connection> Connections => _draining.Count == 0 ? _open : _open.Concat(_draining);

    /// <inheritdoc/>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass)
    {
        if (to == Node.Id)
            throw new ArgumentException($"{Node} sends to itself; a node's own messages do not go through the network.", nameof(to));
        Node.Counts.OfferedMessages++;
        if (IsClosed)
        {
            Node.Counts.DroppedMessages++;
            return SendResult.Accepted;
        }
        ref (Connection? Control, Connection? Bulk) both = ref _outgoing.At(to);
        ref Connection? connection = ref trafficClass == TrafficClass.Control ? ref both.Control : ref both.Bulk;
        if ((connection ??= Open(network.Find(to), trafficClass)) is { } open)
            return open.Buffer.Enqueue(message);
        Node.Counts.Sent(message.WireSize);
        Node.Counts.Lost(message.WireSize);
        return SendResult.Accepted;
    }

    /// <inheritdoc/>
    public long UndeliveredTo(NodeId peer) => _outgoing[peer].Bulk?.Undelivered() ?? 0;

    /// <summary>The peer died: closes its connections. The next message opens a new one.</summary>
    internal void ForgetPeer(NodeId peer)
    {
        Forget(ref _outgoing.At(peer).Control);
        Forget(ref _outgoing.At(peer).Bulk);
    }

    /// <summary>The node died: queued messages are lost, those that have left the NIC are delivered.</summary>
    internal void Close()
    {
        IsClosed = true;
        foreach (Connection connection in _open)
            connection.CloseSender();
        foreach (Connection connection in _draining)
            connection.CloseReceiver();
        Memory?.Close();
    }

    /// <summary>Keeps the connection of a dead peer until its last message has arrived, so that it can be closed if this node dies as
    /// well.</summary>
    internal void AddDraining(Connection connection)
    {
        _draining.RemoveAll(c => c.IsEmpty);
        _draining.Add(connection);
    }

    private void Forget(ref Connection? connection)
    {
        if (connection is not { } closing)
            return;
        connection = null;
        _open.Remove(closing);
        closing.CloseReceiver();
    }

    /// <summary>Opens a connection; null if the peer is down.</summary>
    private Connection? Open(NetworkNode peer, TrafficClass trafficClass)
    {
        if (peer.Incarnation is not { } incarnation)
            return null;
        _open.Add(new Connection(network, this, incarnation, network.PathBetween(Node, peer), trafficClass));
        return _open[^1];
    }
}
