using System.Net;
using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Live.Memory;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Node;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Roles;

/// <summary>The actors of a node on their event loop, for the life of its process. It reaches the nodes of that process without a copy,
/// and all others over sockets.</summary>
internal sealed class RoleNode : INetworkPort, IArrivals, INodeProbe
{
    private readonly DeferredNetwork _sockets = new();
    private readonly ActorSystem _system = NodeActorSystem.Create();
    private IReadOnlyDictionary<NodeId, RoleNode> _neighbours = new Dictionary<NodeId, RoleNode>();
    private long _applied;
    private long _settled;

    public RoleNode(
        NodeSettings settings, ILogStore log, IStateStore state, IArchive archive, IComputePort compute, BodyPool? bodies = null)
    {
        Settings = settings;
        Entry = new NodeEntry(settings, new NodePorts
        {
            Network = this,
            Probe = this,
            Log = log,
            State = state,
            Archive = archive,
            Compute = compute,
            Bodies = bodies,
            Clock = MonotonicClock.Instance,
            Memory = new CountedMemory(new ByteCount(1L << 30)),
            Generator = new SeededGenerator(1).Derive("node", settings.Self.Key),
        });
    }

    public NodeSettings Settings { get; }

    public NodeEntry Entry { get; }

    /// <summary>Transactions that it has applied.</summary>
    public long Applied => Interlocked.Read(ref _applied);

    /// <summary>Transactions that were submitted to it, and are final or rejected.</summary>
    public long Settled => Interlocked.Read(ref _settled);

    public long LoopNanoseconds => NodeActorSystem.LoopOf(_system).CpuNanoseconds;

    /// <summary>Starts the node.</summary>
    /// <param name="experiment">Has the ports of all nodes.</param>
    /// <param name="neighbours">The nodes of this process.</param>
    /// <returns>Its sockets.</returns>
    public SocketNetwork Start(ExperimentDefinition experiment, IReadOnlyDictionary<NodeId, RoleNode> neighbours)
    {
        _neighbours = neighbours;
        SocketNetworkOptions options = SocketOptions(experiment) with { Bodies = Entry.Bodies };
        var network = new SocketNetwork(options, this, null, OnNetworkEvent);
        _sockets.Bind(network, network);
        network.Start();
        foreach (NodeId peer in options.Peers.Keys)
            network.Connect(peer);
        _system.ActorOf(Entry.Props, "node");
        return network;
    }

    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass)
    {
        if (!_neighbours.TryGetValue(to, out RoleNode? neighbour))
            return _sockets.Send(to, message, trafficClass);
        neighbour.Entry.Receiver.Receive(Settings.Self, message, trafficClass);
        return SendResult.Accepted;
    }

    public void Arrived(in Arrival arrival)
    {
        Entry.Receiver.Receive(arrival.From, arrival.Message, arrival.Class);
        arrival.Delivered();
    }

    public void Drained(NodeId peer, TrafficClass trafficClass) => Entry.Receiver.Drained(peer, trafficClass);

    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is Applied { Reference.Count: int count })
            Interlocked.Add(ref _applied, count);
        else if (nodeEvent is BatchFinal final)
            Interlocked.Add(ref _settled, final.Batch.Count);
        else if (nodeEvent is Rejected rejected)
            Interlocked.Add(ref _settled, rejected.Transactions);
        else if (nodeEvent is NodeFailed failed)
            RoleProcess.Fail(failed.Cause);
    }

    private void OnNetworkEvent(NetworkEvent what)
    {
        if (what is PeerConnected { Class: TrafficClass.Control } connected)
            Entry.Connected(connected.Peer);
    }

    private SocketNetworkOptions SocketOptions(ExperimentDefinition experiment)
    {
        var addresses = new AddressBook(experiment);
        IPEndPoint AddressOf(NodeId node) => new(IPAddress.Loopback, addresses.Peers(node).Port);
        FrameLimits frames = Settings.Frames;
        return new SocketNetworkOptions
        {
            Self = Settings.Self,
            Listen = AddressOf(Settings.Self),
            Peers = addresses.All.Keys.Except(_neighbours.Keys).ToDictionary(peer => peer, EndPoint (peer) => AddressOf(peer)),
            Cluster = experiment.Live.Cluster,
            ScenarioDigest = new byte[SocketNetworkOptions.DigestSize],
            Loop = NodeActorSystem.LoopOf(_system),
            MaxFrame = frames.Bulk,
            Chunk = experiment.Network.Chunk,
            Window = experiment.Network.Window,
            PeerBuffer = experiment.Network.PeerBuffer,
        };
    }
}
