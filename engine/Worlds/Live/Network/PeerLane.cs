using System.Net;
using System.Net.Sockets;
using Aurigraph.Live.Network.Agreement;
using Aurigraph.Live.Network.Packing;
using Aurigraph.Live.Network.Recovery;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>A lane on which this node sends to a peer. It connects when there is first something to send, and reconnects until the network
/// stops.
/// <para>While it is not connected, messages are queued up to the limit. What was queued before a connection broke or an attempt failed is
/// dropped, because consensus needs fresh messages.</para></summary>
internal sealed class PeerLane
{
    /// <summary>Small, because only credits come back.</summary>
    private const int BufferSize = 256;

    private readonly SocketNetwork _network;
    private readonly SocketNetworkOptions _options;
    private readonly NodeId _peer;
    private readonly TrafficClass _class;
    private readonly SendQueue _queue;
    private readonly LanePacker? _packer;
    private readonly BackOff _backOff;
    private readonly Redial _redial;
    private readonly long _maxFrame;
    private FramedConnection? _connection;
    private Task _running = Task.CompletedTask;
    private int _started;
    private volatile int _version;
    private long _connections;
    private long _failures;
    private string? _lastReport;

    public PeerLane(SocketNetwork network, SocketNetworkOptions options, NodeId peer, TrafficClass trafficClass)
    {
        (_network, _options, _peer, _class) = (network, options, peer, trafficClass);
        _queue = new SendQueue(options.PeerBuffer.Bytes);
        if (options.Packing is { } packing)
            _packer = new LanePacker(options, packing, peer, trafficClass, _queue);
        _maxFrame = options.MaxFrameOf(trafficClass).Bytes;
        _backOff = new BackOff(options.BackOffMin, options.BackOffMax, Random.Shared.NextDouble);
        _redial = new Redial(network.SilencePace, options.Time);
    }

    /// <summary>Counts what arrived from the peer in this class.</summary>
    public LaneTally Tally { get; } = new();

    /// <summary>Whether the lane is up.</summary>
    public bool IsConnected => Volatile.Read(ref _connection) is not null;

    /// <summary>The protocol version of the lane; 0 while it is down.</summary>
    public int Version => _version;

    /// <summary>Bytes sent and not yet credited.</summary>
    public long InFlight => Volatile.Read(ref _connection)?.InFlight ?? 0;

    /// <summary>Completes when the lane has ended, after the network was stopped.</summary>
    public Task Completion => _running;

    public SendResult Send(NetworkMessage message)
    {
        if (message.WireSize > _maxFrame)
            throw new ArgumentException(
                $"A {message.GetType().Name} has {message.WireSize} bytes, more than the largest frame of its class with {_maxFrame}: "
                + "put less into one message, or raise the limit.",
                nameof(message));
        SendResult result = _packer?.Send(message) ?? _queue.Add(_options.Self, _peer, message);
        if (Volatile.Read(ref _started) == 0)
            Start();
        return result;
    }

    /// <summary>Sends a notice. The lane must be up.</summary>
    public SendResult Send(PeerNotice notice) => _queue.Add(NoticeFrames.FrameType, NoticeCodec.Write(notice));

    /// <summary>Starts to connect. Further calls have no effect.</summary>
    public void Start()
    {
        if (Interlocked.Exchange(ref _started, 1) == 0)
            _running = _network.WatchAsync(RunAsync, $"The lane to {_peer}");
    }

    /// <summary>Breaks the connection, as a network failure would.</summary>
    public void Break() => Volatile.Read(ref _connection)?.Dispose();

    /// <summary>Connects now if the lane is down, and otherwise finds out whether the peer still knows the connection.</summary>
    public void Refresh()
    {
        if (Volatile.Read(ref _connection) is { } connection)
            connection.Ledger.Repeat();
        else
            _redial.Hurry();
    }

    public LaneCounts Count()
    {
        (long frames, long bytes, long refused, long lost, long queued) = _queue.Counts;
        return new LaneCounts(_peer, _class, frames, bytes, Tally.Messages, Tally.Bytes, refused, lost, queued,
            Volatile.Read(ref _connections), Volatile.Read(ref _failures));
    }

    private async Task RunAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            RedialPace? pace = null;
            try
            {
                await ConnectAndRunAsync(stop).ConfigureAwait(false);
            }
            catch (ConnectionException failure)
            {
                Volatile.Write(ref _failures, _failures + 1);
                Report(failure);
                pace = PaceAfter(failure);
            }
            _queue.Drop();
            await (pace is null ? _redial.PauseAsync(_backOff.Next(), stop) : _redial.PauseAsync(pace, stop)).ConfigureAwait(false);
        }
    }

    /// <summary>The pace of attempts if the network may be at fault; null if haste does not help.</summary>
    private RedialPace? PaceAfter(ConnectionException failure)
    {
        if (failure.Kind == RefusalKind.Silence || StallGuard.IsSilence(failure))
            return _network.SilencePace;
        return failure.Kind == RefusalKind.None && !IsStarting(failure) ? _network.RefusalPace : null;
    }

    /// <summary>Nodes start one after another, so a peer that has never listened is no error.</summary>
    private bool IsStarting(ConnectionException failure) =>
        _connections == 0 && failure.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionRefused };

    private async Task ConnectAndRunAsync(CancellationToken stop)
    {
        EndPoint address = _network.AddressOf(_peer);
        VersionRange versions = _options.Versions;
        var greeting = new Greeting(
            (ushort)versions.Newest, ConnectionKind.Peer, (byte)_class, _options.Self, _peer, _options.Incarnation,
            _options.Window.Bytes, _options.ScenarioDigest, _options.Cluster, Handshake.NewChallenge())
        {
            Application = _options.Application,
            Oldest = (ushort)versions.Oldest,
        };
        (ITransport transport, GreetingAnswer answer) = await Dialer.ConnectAsync(
            address, greeting, _options.Secret, _options.Security, _options.HandshakeTimeout, _options.ElectionTimeout, _redial,
            _options.Time, stop).ConfigureAwait(false);
        var limits = new LaneLimits(
            _options.Chunk.Bytes, Math.Min(_options.Window.Bytes, answer.Window), _options.PeerBuffer.Bytes, (int)_maxFrame);
        ITransport writing = _options.HandsOverLargeSends ? new HandingOverTransport(transport) : transport;
        using var connection = new FramedConnection(
            _options.Shaped(writing, _peer, _class), _queue, CreditOnlySink.Instance, limits, BufferSize,
            () => _network.Drained(_peer, _class));
        using CancellationTokenRegistration closing = stop.Register(connection.Dispose);
        _network.Reached(_peer, except: this);
        Volatile.Write(ref _connections, _connections + 1);
        int version = _version = Math.Min(versions.Newest, answer.Version);
        Volatile.Write(ref _connection, connection);
        _lastReport = null;
        _backOff.Reset();
        NetworkAgreement? agreement = _class == TrafficClass.Control ? _options.Agreement : null;
        agreement?.RunsOn(_peer, answer.Runtime);
        agreement?.LaneUp(_peer, version);
        string olderVersion = version < Handshake.Version ? $" with protocol version {version}" : "";
        string differences = olderVersion + Handshake.ReleaseNote(answer.Release);
        _network.Log(new PeerConnected(_peer, _class, $"the {_class} lane to {_peer} at {address} is up{differences}")
        {
            Differences = differences,
        });
        Exception? why = null;
        try
        {
            why = await connection.RunAsync().ConfigureAwait(false);
        }
        finally
        {
            _version = 0;
            Volatile.Write(ref _connection, null);
            agreement?.LaneDown(_peer);
        }
        string reason = transport is StallGuard { HasGivenUp: true } || StallGuard.IsSilence(why)
            ? "its packets get no answer"
            : why?.Message ?? "the other side closed it";
        if (!stop.IsCancellationRequested)
            _network.Log(new PeerLost(_peer, _class, reason));
    }

    /// <summary>Reports why there is no connection, unless the reason is the same as before.</summary>
    private void Report(ConnectionException failure)
    {
        if (failure.Message == _lastReport)
            return;
        _lastReport = failure.Message;
        bool isStarting = IsStarting(failure);
        string text = isStarting ? $"waits for {_peer} to start at {_network.AddressOf(_peer)}" : failure.Message;
        _network.Log(new PeerRefused(_peer, _class, failure.Kind, text) { IsStarting = isStarting });
    }
}
