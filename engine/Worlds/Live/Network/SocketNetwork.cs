using System.Collections.Concurrent;
using System.Net;
using Aurigraph.Live.Network.Recovery;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>The network of a live node, over TCP. There are two lanes to each peer, control and bulk.
/// <para>A lane is a TCP connection that its sender opens: messages go one way, credits the other. It begins with a handshake. Strangers,
/// garbage and invalid frames end their connection and are counted; they never reach the node.</para></summary>
public sealed class SocketNetwork : INetworkPort, IPeerLanes, IAsyncDisposable
{
    private const int ControlBuffer = 64 * 1024;

    private readonly SocketNetworkOptions _options;
    private readonly IArrivals _arrivals;
    private readonly Action<NetworkEvent>? _log;
    private readonly ConnectionListener _listener;
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentDictionary<NodeId, PeerLane[]> _lanes = new();
    private readonly ConcurrentDictionary<NodeId, EndPoint> _addresses;
    private readonly ConcurrentDictionary<NodeId, bool> _strangers = new();
    private Task _accepting = Task.CompletedTask;

    /// <summary>Configures a node's network. <see cref="Start"/> opens it.</summary>
    /// <param name="options">The node, its address and its limits.</param>
    /// <param name="arrivals">Receives messages.</param>
    /// <param name="clients">Receives frames of clients; null to accept no clients.</param>
    /// <param name="log">Receives events for the log, from any thread.</param>
    /// <exception cref="ArgumentException">An option is out of range.</exception>
    public SocketNetwork(
        SocketNetworkOptions options, IArrivals arrivals, IClientArrivals? clients = null, Action<NetworkEvent>? log = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        _options = options.Checked();
        (_arrivals, _log) = (arrivals, log);
        _addresses = new ConcurrentDictionary<NodeId, EndPoint>(options.Peers);
        _listener = new ConnectionListener(this, _options, clients);
        (SilencePace, RefusalPace) = (RedialPace.ForSilence(options.ElectionTimeout), RedialPace.ForRefusal(options.ElectionTimeout));
    }

    /// <summary>The address it listens on. The port is known after <see cref="Start"/>.</summary>
    public IPEndPoint EndPoint => _listener.EndPoint;

    /// <summary>Counters since the start. Safe to read from any thread.</summary>
    public NetworkCounts Counts => new(
        [.. _lanes.OrderBy(l => l.Key).SelectMany(l => l.Value).Select(l => l.Count())],
        _listener.Refusals, _listener.UnknownCount, _listener.KnownCount);

    /// <summary>The protocol versions of the node; null if it agrees on none with its peers.</summary>
    public ProtocolStatus? Protocol => _options.Agreement?.Status;

    /// <summary>The pace of the lanes whose peers do not answer.</summary>
    internal RedialPace SilencePace { get; }

    /// <summary>The pace of the lanes whose peers no longer listen.</summary>
    internal RedialPace RefusalPace { get; }

    /// <summary>Starts to listen.</summary>
    /// <exception cref="ListenException">The address cannot be used, for example because the port is in use.</exception>
    public void Start()
    {
        _listener.Listen();
        _accepting = WatchAsync(_listener.AcceptAsync, "Accepting connections");
    }

    /// <summary>Sets the address of a peer, from the next connection on.</summary>
    public void SetAddress(NodeId peer, EndPoint address) => _addresses[peer] = address;

    /// <inheritdoc/>
    public void Connect(NodeId peer)
    {
        foreach (PeerLane lane in LanesTo(peer))
            lane.Start();
    }

    /// <summary>Whether the lane to a peer is up.</summary>
    public bool IsConnected(NodeId peer, TrafficClass trafficClass) =>
        _lanes.TryGetValue(peer, out PeerLane[]? lanes) && lanes[(int)trafficClass].IsConnected;

    /// <inheritdoc/>
    public long UndeliveredTo(NodeId peer)
    {
        if (!_lanes.TryGetValue(peer, out PeerLane[]? lanes))
            return 0;
        PeerLane bulk = lanes[(int)TrafficClass.Bulk];
        // Credit below the threshold comes only after more bytes, so a sender that waited for it would wait for ever.
        long surelyUnderWay = Math.Max(0, bulk.InFlight - CreditLedger.ThresholdOf(_options.Window.Bytes));
        return surelyUnderWay + bulk.Count().QueuedBytes;
    }

    /// <summary>Bytes sent to a peer and not yet delivered there.</summary>
    public long InFlight(NodeId peer, TrafficClass trafficClass) =>
        _lanes.TryGetValue(peer, out PeerLane[]? lanes) ? lanes[(int)trafficClass].InFlight : 0;

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">The message goes to this node itself or to a node with an unknown address, is larger than the
    /// largest frame, or cannot be encoded.</exception>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (_options.Agreement is null || IsKnown(to) || to == _options.Self || to.IsNone)
            return LanesTo(to)[(int)trafficClass].Send(message);
        // The log names a member that this node's file does not: the network has grown, or is about to shrink.
        if (_strangers.TryAdd(to, true))
            Log(new PeerRefused(to, trafficClass, RefusalKind.UnknownNode,
                $"the network has a node {to}, but the scenario of this node has not: restart this node with the current file, "
                + "unless that node is being removed"));
        return SendResult.Accepted;
    }

    /// <summary>Closes all connections. Messages in progress are lost.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _listener.DisposeAsync().ConfigureAwait(false);
        await _accepting.ConfigureAwait(false);
        await Task.WhenAll(_lanes.Values.SelectMany(l => l).Select(l => l.Completion)).ConfigureAwait(false);
        _stop.Dispose();
    }

    /// <inheritdoc/>
    public int VersionOf(NodeId peer, TrafficClass trafficClass) =>
        _lanes.TryGetValue(peer, out PeerLane[]? lanes) ? lanes[(int)trafficClass].Version : 0;

    /// <inheritdoc/>
    public SendResult Tell(NodeId peer, PeerNotice notice) => LanesTo(peer)[(int)TrafficClass.Control].Send(notice);

    /// <summary>Breaks the lane to a peer, as a network failure would. It connects again.</summary>
    internal void Break(NodeId peer, TrafficClass trafficClass)
    {
        if (_lanes.TryGetValue(peer, out PeerLane[]? lanes))
            lanes[(int)trafficClass].Break();
    }

    /// <summary>A connection to or from a peer was made, perhaps after a cut or a restart. The other lanes to it catch up.</summary>
    internal void Reached(NodeId peer, PeerLane? except = null)
    {
        foreach (PeerLane lane in LanesTo(peer).Where(l => l != except))
            lane.Refresh();
    }

    /// <summary>Whether a node is a peer of this one.</summary>
    internal bool IsKnown(NodeId peer) => _addresses.ContainsKey(peer);

    internal EndPoint AddressOf(NodeId peer) => _addresses[peer];

    internal void Log(NetworkEvent what) => _log?.Invoke(what);

    internal void Drained(NodeId peer, TrafficClass trafficClass) => _arrivals.Drained(peer, trafficClass);

    /// <summary>Creates the receiving end of a peer's lane.</summary>
    internal FramedConnection Incoming(ITransport transport, NodeId peer, TrafficClass trafficClass, long window)
    {
        var limits = new LaneLimits(_options.Chunk.Bytes, window, _options.PeerBuffer.Bytes, (int)_options.MaxFrameOf(trafficClass).Bytes);
        LaneTally tally = _lanes.GetOrAdd(peer, NewLanes)[(int)trafficClass].Tally;
        var sink = new IncomingLane(peer, _options.Self, trafficClass, limits.MaxFrame, tally, _arrivals)
        {
            Noticed = notice => _options.Agreement?.Heard(peer, notice),
        };
        // Only credits go back, and they do not wait behind bodies.
        ITransport shaped = _options.Shaped(transport, peer, TrafficClass.Control);
        return new FramedConnection(shaped, new SendQueue(0), sink, limits, ControlBuffer, null) { Pool = _options.Bodies };
    }

    /// <summary>Runs a task until the network stops, and reports unexpected failures.</summary>
    internal async Task WatchAsync(Func<CancellationToken, Task> run, string what)
    {
        // Never run on the thread of a sender.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            await run(_stop.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            return;
        }
        catch (Exception failure)
        {
            // Nobody else sees this exception, so the log gets all of it.
            Log(new NetworkFailed(failure, $"{what} failed in {_options.Self}: {failure}"));
        }
    }

    private PeerLane[] LanesTo(NodeId to)
    {
        if (_lanes.TryGetValue(to, out PeerLane[]? lanes) && _addresses.ContainsKey(to))
            return lanes;
        if (to == _options.Self)
            throw new ArgumentException($"{to} cannot send to itself over the network.", nameof(to));
        return _addresses.ContainsKey(to)
            ? _lanes.GetOrAdd(to, NewLanes)
            : throw new ArgumentException(
                $"{_options.Self} does not know where {to} listens; add its address to the peers, or set it first.", nameof(to));
    }

    private PeerLane[] NewLanes(NodeId peer) =>
        [new PeerLane(this, _options, peer, TrafficClass.Control), new PeerLane(this, _options, peer, TrafficClass.Bulk)];
}
