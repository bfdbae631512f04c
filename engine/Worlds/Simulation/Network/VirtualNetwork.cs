using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>
/// The network of the virtual world. It carries messages between nodes as <see cref="NetworkModel"/> describes: NICs shared by the nodes of
/// a host, latency and loss per link, windows, and bounded buffers. Each message also costs CPU time of the sender and the receiver. Faults
/// can cut, degrade and heal paths during a run.
/// <para>Add all containers and nodes first. Connect a node when it starts, and disconnect it when it crashes.</para>
/// </summary>
public sealed partial class VirtualNetwork
{
    /// <summary>How long a sender waits after it was refused for lack of memory.</summary>
    internal static readonly Duration MemoryRetryPause = Duration.FromMilliseconds(10);

    private readonly NetworkModel _model;
    private readonly SeededGenerator _generator;
    private readonly List<NetworkHost> _hosts = [];
    private readonly List<NetworkContainer> _containers = [];
    private readonly List<NetworkNode> _nodes = [];
    private readonly NetworkNode?[][] _byRole = [[], [], []];
    private readonly Dictionary<(int Rule, string From, string To), Lane> _linkLanes = [];
    private readonly List<SharedLink> _links = [];

    /// <summary>Creates an empty network.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="model">Latency, loss, bandwidth and limits.</param>
    /// <param name="generator">The source of randomness. The network draws only from derived streams, one per ordered pair of nodes and
    /// traffic class.</param>
    /// <param name="costs">CPU time per message.</param>
    public VirtualNetwork(Kernel kernel, NetworkModel model, SeededGenerator generator, MessageCosts costs)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(model.Chunk.Bytes, nameof(model));
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(model.Window.Bytes, nameof(model));
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(model.PeerBuffer.Bytes, nameof(model));
        (Kernel, _model, _generator, Costs) = (kernel, model, generator, costs);
        (Chunk, Window, PeerBuffer) = (model.Chunk.Bytes, model.Window.Bytes, model.PeerBuffer.Bytes);
        Batching = model.MessageBatching;
        GathersMessages = Batching.MaxDelay > Duration.Zero && Batching.MaxMessages > 1;
    }

    /// <summary>The containers, in the order in which they were added.</summary>
    public IReadOnlyList<NetworkContainer> Containers => _containers;

    /// <summary>The nodes, in the order in which they were added.</summary>
    public IReadOnlyList<NetworkNode> Nodes => _nodes;

    /// <summary>The links with their own bandwidth that have carried traffic, in order of first use.</summary>
    public IReadOnlyList<SharedLink> SharedLinks => _links;

    /// <summary>Pieces may change places on a lane within this time, which saves events. Zero keeps the exact order.</summary>
    public Duration Resolution { get; init; }

    internal Kernel Kernel { get; }

    internal MessageCosts Costs { get; }

    internal long Chunk { get; }

    internal long Window { get; }

    internal long PeerBuffer { get; }

    /// <summary>Settings for message batching.</summary>
    internal MessageBatching Batching { get; }

    /// <summary>Whether message batching is on.</summary>
    internal bool GathersMessages { get; }

    /// <summary>Adds a host whose containers share a NIC.</summary>
    /// <param name="id">The host's name.</param>
    /// <param name="nic">Bandwidth of the NIC in each direction; null for that of the network model.</param>
    public NetworkHost AddHost(string id, Bandwidth? nic = null)
    {
        var host = new NetworkHost(id, Kernel, nic ?? _model.Nic, _model.Local.Bandwidth, _model.Retransmission, Resolution);
        _hosts.Add(host);
        return host;
    }

    /// <summary>Adds a container.</summary>
    /// <param name="id">The container's name.</param>
    /// <param name="cores">The cores that pay for the messages of the container's nodes.</param>
    /// <param name="host">The host whose NIC and local lane the container shares; null if it has its own.</param>
    public NetworkContainer AddContainer(string id, ICorePool cores, NetworkHost? host = null)
    {
        var container = new NetworkContainer(id, cores, host ?? AddHost(id));
        _containers.Add(container);
        return container;
    }

    /// <summary>Adds a node. It is down until it is connected.</summary>
    /// <param name="id">The node's ID.</param>
    /// <param name="container">A container of this network.</param>
    /// <param name="indexInContainer">The node's index within the container, from 0. The core pool charges messages to it.</param>
    /// <param name="region">The node's region; null when links do not depend on regions.</param>
    /// <exception cref="ArgumentException">The node was already added.</exception>
    public NetworkNode AddNode(NodeId id, NetworkContainer container, int indexInContainer, string? region)
    {
        ref NetworkNode?[] peers = ref _byRole[(int)id.Role];
        if (id.Number < peers.Length && peers[id.Number] is not null)
            throw new ArgumentException($"The network has a node {id} already; each node is added once.", nameof(id));
        var node = new NetworkNode(id, _nodes.Count, container, indexInContainer, region);
        if (id.Number >= peers.Length)
            Array.Resize(ref peers, Math.Max(id.Number + 1, peers.Length * 2));
        peers[id.Number] = node;
        _nodes.Add(node);
        return node;
    }

    /// <summary>Connects a new incarnation of a node.</summary>
    /// <param name="node">A node that is not connected.</param>
    /// <param name="receiver">Receives the messages until the node is disconnected. It is called from kernel events, never from within a
    /// send.</param>
    /// <param name="memory">Counts queued and arriving bulk messages; null if memory is not counted.</param>
    /// <returns>The port of this incarnation. It has no effect after the node is disconnected.</returns>
    /// <exception cref="InvalidOperationException">The node is already connected.</exception>
    public INetworkPort Connect(NodeId node, INetworkReceiver receiver, IMemoryPort? memory)
    {
        NetworkNode place = Find(node);
        if (place.IsConnected)
            throw new InvalidOperationException($"{node} is connected already; disconnect it first, one incarnation lives at a time.");
        place.Incarnation = new NodeIncarnation(this, place, receiver, memory);
        return place.Incarnation;
    }

    /// <summary>
    /// Ends a node's incarnation, as a crash does. Messages that it has queued and messages in transit to it are lost; messages that have
    /// left its NIC are delivered. Peers' buffers for this node are freed, and refused peers are notified. Later sends through the old port
    /// are accepted and dropped. If the node is down, this does nothing.
    /// <para>The caller must also cancel the node's work in the core pool. Completions that fire nevertheless are ignored here.</para>
    /// </summary>
    public void Disconnect(NodeId node)
    {
        NetworkNode place = Find(node);
        if (place.Incarnation is not { } incarnation)
            return;
        place.Incarnation = null;
        incarnation.Close();
        foreach (NetworkPath path in place.PathsInOrder)
            path.To.Incarnation?.ForgetPeer(node);
    }

    /// <summary>Finds a node by its ID.</summary>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public NetworkNode Find(NodeId id)
    {
        NetworkNode?[] peers = id.IsNone ? [] : _byRole[(int)id.Role];
        return (id.Number < peers.Length ? peers[id.Number] : null)
            ?? throw new ArgumentException($"The network has no node {id}; it has {_nodes.Count} nodes, added with AddNode.", nameof(id));
    }

    /// <summary>How long senders have waited for credits so far, over all incarnations. Ordered by sender, peer and class, with nodes in
    /// the order in which they were added.</summary>
    public IEnumerable<WindowWait> WindowWaits()
    {
        foreach (NetworkNode from in _nodes)
        {
            foreach (NetworkPath path in from.PathsInOrder)
            {
                for (TrafficClass trafficClass = TrafficClass.Control; trafficClass <= TrafficClass.Bulk; trafficClass++)
                {
                    Duration waited = path.WindowWait(trafficClass).Total(Kernel.Now);
                    if (waited > Duration.Zero)
                        yield return new WindowWait(from.Id, path.To.Id, trafficClass, waited);
                }
            }
        }
    }

    /// <summary>The size on the wire of a message with the given size before compression; at least 1.</summary>
    internal long OnWire(NetworkMessage message, long bytes) =>
        Compresses(bytes) ? Math.Max(1, (long)Math.Ceiling(bytes * _model.Compression!.RatioWith(Random.In(message) / bytes))) : bytes;

    /// <summary>Finds the bytes of messages that compression leaves as they are.</summary>
    internal RandomBytes Random { get; init; } = new(signatureShare: 0);

    /// <summary>The largest size that bytes on the wire can have had before compression.</summary>
    internal long BeforeCompression(long onWire) => _model.Compression is { } compression ? (long)(onWire / compression.Ratio) : onWire;

    /// <summary>Whether a message of this size is compressed.</summary>
    internal bool Compresses(long bytes) => _model.Compression is { } compression && bytes >= compression.Above.Bytes;
}
