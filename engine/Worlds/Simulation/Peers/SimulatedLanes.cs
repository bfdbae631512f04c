using Aurigraph.Node;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Simulation.Network;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>The lanes of one incarnation of a node. As on real sockets, validators have lanes to and from all nodes, and other nodes open
/// one to each other when they have something to send.</summary>
/// <remarks>Not modelled: the time of a handshake, and the time until a sender notices that its lane is down. A lane is up exactly while
/// both nodes run and its path is not cut.</remarks>
/// <param name="self">The node.</param>
/// <param name="incarnation">Tells this start from others.</param>
/// <param name="keeper">Knows the other nodes.</param>
/// <param name="network">Carries the messages.</param>
/// <param name="clock">The node's clock.</param>
/// <param name="failed">Stops the node because of a notice that would arrive changed.</param>
internal sealed class SimulatedLanes(
    NodeId self, long incarnation, LaneKeeper keeper, INetworkPort network, IClock clock, Action<Exception> failed)
    : IPeerLanes, INetworkPort, INetworkReceiver
{
    private readonly Dictionary<NodeId, (SimulatedLanes Peer, int Version)> _up = [];
    private readonly HashSet<NodeId> _wanted = [];

    // For each peer, the start that has greeted last, and the number of its last notice.
    private readonly Dictionary<NodeId, (long Incarnation, long Notice)> _heard = [];
    private NodeEntry? _node;
    private long _notices;

    /// <summary>Since when no message of a validator can reach the node, by its own clock; null while one can.</summary>
    public VirtualTime? DeafSince { get; private set; }

    private NetworkAgreement? Agreement => _node!.Peers!.Agreement;

    private VersionRange Range => Agreement?.Range ?? VersionRange.OfRelease;

    /// <summary>Opens the lanes of a node that is connected to the network, but has no actors yet.</summary>
    public void Open(NodeEntry node)
    {
        _node = node;
        keeper.Add(self, this);
    }

    /// <summary>The node crashes.</summary>
    public void Close()
    {
        _node = null;
        keeper.Remove(self);
    }

    /// <summary>Brings the lane to a peer up or down, as the network is now.</summary>
    public void Refresh(NodeId peer)
    {
        bool isWanted = self.Role == NodeRole.Validator || peer.Role == NodeRole.Validator || _wanted.Contains(peer);
        SimulatedLanes? reached = isWanted ? keeper.Reach(self, peer) : null;
        if (reached == _up.GetValueOrDefault(peer).Peer)
            return;
        TakeDown(peer);
        if (reached is null || Range.SharedWith(reached.Range) is not { } version)
            return;
        _up[peer] = (reached, version);
        reached.OnGreeted(self, incarnation);
        Agreement?.LaneUp(peer, version);
        _node!.Connected(peer);
    }

    /// <summary>The lane to a peer breaks, and connects again.</summary>
    public void Reopen(NodeId peer)
    {
        TakeDown(peer);
        Refresh(peer);
    }

    /// <summary>Updates <see cref="DeafSince"/>.</summary>
    public void NoteWhoIsHeard() => DeafSince = keeper.HearsValidator(self) ? null : DeafSince ?? clock.Now;

    /// <inheritdoc/>
    public int VersionOf(NodeId peer, TrafficClass trafficClass) => _up.GetValueOrDefault(peer).Version;

    /// <inheritdoc/>
    public void Connect(NodeId peer)
    {
        if (_node is not null && _wanted.Add(peer))
            Refresh(peer);
    }

    /// <inheritdoc/>
    public SendResult Tell(NodeId peer, PeerNotice notice)
    {
        byte[] bytes = NoticeCodec.Write(notice);
        if (NoticeCodec.Read(bytes) != notice)
            failed(new InvariantException(self, $"its notice for {peer} would arrive changed"));
        return network.Send(peer, new NoticeMessage(bytes, incarnation, ++_notices), TrafficClass.Control);
    }

    /// <inheritdoc/>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass)
    {
        Connect(to);
        // Without a shared version the handshake fails, so nothing reaches the peer.
        bool isRefused = !_up.ContainsKey(to) && keeper.Reach(self, to) is { } peer && Range.SharedWith(peer.Range) is null;
        return isRefused ? SendResult.Accepted : network.Send(to, message, trafficClass);
    }

    /// <inheritdoc/>
    public long UndeliveredTo(NodeId peer) => network.UndeliveredTo(peer);

    /// <inheritdoc/>
    public void Receive(NodeId from, NetworkMessage message, TrafficClass trafficClass)
    {
        if (message is not NoticeMessage told)
        {
            _node!.Receiver.Receive(from, LentBytes.Of(message, from, self, _node), trafficClass);
            return;
        }
        // A notice belongs to its connection, which neither repeats it nor outlives the next greeting.
        (long greeted, long last) = _heard.GetValueOrDefault(from);
        if (told.Incarnation != greeted || told.Number <= last)
            return;
        _heard[from] = (greeted, told.Number);
        Agreement?.Heard(from, NoticeCodec.Read(told.Bytes));
    }

    /// <inheritdoc/>
    public void Drained(NodeId peer, TrafficClass trafficClass) => _node?.Receiver.Drained(peer, trafficClass);

    private void TakeDown(NodeId peer)
    {
        if (_up.Remove(peer))
            Agreement?.LaneDown(peer);
    }

    private void OnGreeted(NodeId peer, long start)
    {
        if (_heard.GetValueOrDefault(peer).Incarnation != start)
            _heard[peer] = (start, 0);
        Agreement?.Greeted(peer, start);
    }

    private sealed class NoticeMessage(byte[] bytes, long incarnation, long number) : NetworkMessage
    {
        /// <summary>The size of a real frame with a history.</summary>
        public override long WireSize => 90;

        public override ulong TraceHash => StableHash.Mix(StableHash.Empty, number);

        public byte[] Bytes => bytes;

        public long Incarnation => incarnation;

        public long Number => number;
    }
}
