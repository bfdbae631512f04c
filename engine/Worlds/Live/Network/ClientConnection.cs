using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Aurigraph.Live.Network.Recovery;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>A connection between a client and a node, used on both sides. It carries frames in both directions, in order, limited by
/// buffers and credits. It does not reconnect; a client opens a new connection instead. A frame is its total length (4 bytes), its type (1)
/// and its payload.</summary>
public sealed class ClientConnection : IFrameSink, IDisposable
{
    /// <summary>Bytes of a frame before its payload.</summary>
    public const int FrameHeader = 5;

    private const int BufferSize = 32 * 1024;
    private readonly SendQueue _queue;
    private readonly FramedConnection _connection;
    private readonly IClientArrivals _arrivals;
    private readonly int _maxFrame;

    internal ClientConnection(
        ITransport transport, NodeId node, EndPoint? remote, in LaneLimits limits, IClientArrivals arrivals, BodyPool? pool = null)
    {
        (Node, Remote, _arrivals, _maxFrame) = (node, remote, arrivals, limits.MaxFrame);
        _queue = new SendQueue(limits.Buffer);
        _connection = new FramedConnection(transport, _queue, this, limits, BufferSize, () => _arrivals.Drained(this)) { Pool = pool };
    }

    /// <summary>The node of this connection, on both sides.</summary>
    public NodeId Node { get; }

    /// <summary>Address of the other side; null if the system does not know it.</summary>
    public EndPoint? Remote { get; }

    /// <summary>Free for use by the protocol on top.</summary>
    public object? State { get; set; }

    /// <summary>Bytes sent and not yet processed by the other side.</summary>
    public long InFlight => _connection.InFlight;

    /// <summary>Connects to a node. Calls <see cref="IClientArrivals.Opened"/> before it completes.</summary>
    /// <param name="address">Address of the node.</param>
    /// <param name="node">The node expected at that address; none for any node.</param>
    /// <param name="options">Cluster, scenario and limits of the client.</param>
    /// <param name="arrivals">Receives frames and events.</param>
    /// <param name="stop">Cancels the attempt.</param>
    /// <exception cref="ConnectionException">The connection could not be made. The message says why, and what to do.</exception>
    public static async Task<ClientConnection> ConnectAsync(
        EndPoint address, NodeId node, ClientOptions options, IClientArrivals arrivals, CancellationToken stop = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(arrivals);
        var greeting = new Greeting(
            Handshake.Version, ConnectionKind.Client, 0, NodeId.None, node, 0, options.Window.Bytes,
            options.ScenarioDigest, options.Cluster, Handshake.NewChallenge())
        {
            Application = options.Application,
        };
        var redial = new Redial(RedialPace.ForSilence(options.ElectionTimeout), options.Time);
        (ITransport transport, GreetingAnswer answer) = await Dialer.ConnectAsync(
            address, greeting, options.Secret, options.Security, options.HandshakeTimeout, options.ElectionTimeout, redial,
            options.Time, stop)
            .ConfigureAwait(false);
        var limits = new LaneLimits(
            options.Chunk.Bytes, Math.Min(options.Window.Bytes, answer.Window), options.Buffer.Bytes, (int)options.MaxFrame.Bytes);
        var connection = new ClientConnection(ShapedTransport.Delayed(transport, options.Latency), answer.Node, address, limits, arrivals);
        arrivals.Opened(connection);
        connection.Completion = connection.RunAsync();
        return connection;
    }

    /// <summary>Completes when the connection ends, and fails if <see cref="IClientArrivals"/> threw. Only for the dialling side; on a node
    /// the network observes its connections.</summary>
    public Task Completion { get; private set; } = Task.CompletedTask;

    /// <summary>Sends a frame, or refuses it when the buffer is full. <see cref="IClientArrivals.Drained"/> is called when there is room
    /// again. If the connection has ended, the frame is lost.</summary>
    /// <param name="type">Type of the frame, as defined by the protocol on top.</param>
    /// <param name="payload">Content of the frame. It must not be changed afterwards.</param>
    /// <exception cref="ArgumentException">The frame is too large.</exception>
    public SendResult Send(byte type, ReadOnlyMemory<byte> payload) => payload.Length <= _maxFrame - FrameHeader
        ? _queue.Add(type, payload)
        : throw new ArgumentException(
            $"A frame may have at most {_maxFrame - FrameHeader} bytes of payload; this one has {payload.Length}. Send it in parts.",
            nameof(payload));

    /// <summary>Closes the connection. Queued frames are lost.</summary>
    public void Dispose() => _connection.Dispose();

    int IFrameSink.LengthOf(ReadOnlySpan<byte> start)
    {
        int length = BinaryPrimitives.ReadInt32LittleEndian(start);
        if (length < FrameHeader)
            throw new ConnectionException(RefusalKind.Frame, $"a frame announces {length} bytes; expected at least {FrameHeader}");
        return length <= _maxFrame
            ? length
            : throw new ConnectionException(RefusalKind.Oversize,
                $"a frame announces {length} bytes; expected at most {_maxFrame}: send it in parts");
    }

    void IFrameSink.Take(ReadOnlyMemory<byte> frame, bool isOwned, CreditLedger ledger, long early)
    {
        ReadOnlyMemory<byte> payload = frame[FrameHeader..];
        byte type = frame.Span[4];
        BodyPool.ReturnAllBut(frame, payload.Length);
        _arrivals.Arrived(this, new ClientFrame(type, isOwned ? payload : payload.ToArray(), ledger, early));
    }

    /// <summary>Sends and receives until the connection ends.</summary>
    internal async Task<Exception?> RunAsync()
    {
        Exception? why = null;
        try
        {
            why = await _connection.RunAsync().ConfigureAwait(false);
            return why;
        }
        finally
        {
            _queue.Drop();
            _arrivals.Closed(this, why?.Message);
        }
    }
}
