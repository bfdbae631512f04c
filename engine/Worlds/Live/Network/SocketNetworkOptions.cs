using System.Net;
using Aurigraph.Live.Network.Agreement;
using Aurigraph.Live.Network.Packing;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Live.Threads;
using Aurigraph.NetworkModels;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Network settings of one node.</summary>
public sealed record SocketNetworkOptions
{
    /// <summary>Size of a scenario digest in bytes.</summary>
    public const int DigestSize = 32;

    /// <summary>This node.</summary>
    public required NodeId Self { get; init; }

    /// <summary>Address to listen on, loopback by default. With port 0 the system chooses a port.</summary>
    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>Addresses of the peers. More can be added later.</summary>
    public IReadOnlyDictionary<NodeId, EndPoint> Peers { get; init; } = new Dictionary<NodeId, EndPoint>();

    /// <summary>Name of the cluster, 1 to 64 bytes in UTF-8. Nodes and clients of other clusters are refused.</summary>
    public required string Cluster { get; init; }

    /// <summary>Digest of the <see cref="NetworkTerms"/>. Nodes and clients with another one are refused.</summary>
    public required ReadOnlyMemory<byte> ScenarioDigest { get; init; }

    /// <inheritdoc cref="Greeting.Application"/>
    internal string Application { get; init; } = "";

    /// <summary>Tells this start of the node from others.</summary>
    public long Incarnation { get; init; }

    /// <summary>Maximum bytes that a lane passes to the socket at once: <c>network.chunk</c>, cut to the 1 GB that a
    /// receiver accepts as one record.</summary>
    public ByteCount Chunk { get; init => field = ByteCount.Min(value, new ByteCount(1_000_000_000)); } = new(256_000);

    /// <summary>Maximum bytes that a lane may have sent and not yet been credited for: <c>network.window</c>.</summary>
    public ByteCount Window { get; init; } = new(4_000_000);

    /// <summary>Maximum bytes that a lane may queue behind the window: <c>network.peerBuffer</c>.</summary>
    public ByteCount PeerBuffer { get; init; } = new(10_000_000);

    /// <summary>Maximum size of a frame, sent or received. A node takes the three sizes of frames from
    /// <see cref="Node.Wire.FrameLimits"/>.</summary>
    public ByteCount MaxFrame { get; init; } = new(10_000_000);

    /// <summary>Maximum size of a frame on a control lane. Such frames carry no bodies.</summary>
    public ByteCount MaxControlFrame { get; init; } = new(2_000_000);

    /// <summary>Maximum size of a frame of a client.</summary>
    public ByteCount MaxClientFrame { get; init; } = new(4_000_000);

    /// <summary>The shortest election timeout. How soon a stalled connection is replaced follows from it.</summary>
    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Time limit for connecting, including the handshake.</summary>
    public TimeSpan HandshakeTimeout { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>Pause after a connection has ended. It doubles with each attempt that the peer rejects, or has not started for.</summary>
    public TimeSpan BackOffMin { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>The longest of those pauses.</summary>
    public TimeSpan BackOffMax { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Maximum number of connections that have not identified themselves. When one more arrives, the oldest is closed.</summary>
    public int UnidentifiedConnectionsMax { get; init; } = 256;

    /// <summary>Maximum number of connections that have identified themselves, of peers and clients together.</summary>
    public int IdentifiedConnectionsMax { get; init; } = 2048;

    /// <summary>The secret of the cluster. Peers and clients prove that they know it.</summary>
    public ClusterSecret Secret { get; init; } = ClusterSecret.None;

    /// <summary>Certificates for TLS; null for unencrypted connections.</summary>
    public NetworkSecurity? Security { get; init; }

    /// <summary>Rules that slow down connections to peers; null if no faults are injected.</summary>
    public PathRules? Rules { get; init; }

    /// <summary>Agrees on versions and validators with the peers; null for a network that only carries messages.</summary>
    internal NetworkAgreement? Agreement { get; init; }

    /// <summary>How messages are batched and compressed; null if they are neither.</summary>
    internal PackingOptions? Packing { get; init; }

    /// <summary>Lends the memory of the large frames that the node receives; null if it has no pool.</summary>
    internal BodyPool? Bodies { get; init; }

    /// <summary>The protocol versions that the node speaks with peers now.</summary>
    internal VersionRange Versions => Agreement?.Range ?? VersionRange.OfRelease;

    /// <summary>The loop that reads incoming connections; null to read them on the thread pool.</summary>
    internal EventLoop? Loop { get; init; }

    /// <summary>Clock for timeouts and pauses.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Emulated latency of what is sent to clients.</summary>
    public Duration ClientLatency { get; init; }

    /// <summary>Whether large writes to peers go to the thread pool.</summary>
    internal bool HandsOverLargeSends { get; init; }

    /// <summary>The network that connections to peers emulate; null for none.</summary>
    internal EmulatedNetwork? Emulated { get; init; }

    /// <summary>How packets that the emulated network or a rule loses are sent again.</summary>
    internal RetransmissionModel Retransmission { get; init; } = RetransmissionModel.Tcp;

    /// <summary>Applies the emulated network and the rules to a connection to a peer.</summary>
    internal ITransport Shaped(ITransport transport, NodeId peer, TrafficClass trafficClass) => Rules is null && Emulated is null
        ? transport
        : new ShapedTransport(transport, (Emulated?.RouteOf(Self, peer) ?? Route.Direct) with { Retransmission = Retransmission },
            trafficClass, () => Rules?.Find(peer));

    /// <summary>Returns the maximum size of a frame in a traffic class.</summary>
    internal ByteCount MaxFrameOf(TrafficClass trafficClass) =>
        trafficClass == TrafficClass.Control && MaxControlFrame.Bytes < MaxFrame.Bytes ? MaxControlFrame : MaxFrame;

    /// <summary>Returns these options after checking their ranges.</summary>
    /// <exception cref="ArgumentException">An option is out of range.</exception>
    internal SocketNetworkOptions Checked()
    {
        if (ScenarioDigest.Length != DigestSize)
            throw new ArgumentException(
                $"The scenario digest has {ScenarioDigest.Length} bytes; SHA-256 has {DigestSize}.", nameof(ScenarioDigest));
        if (System.Text.Encoding.UTF8.GetByteCount(Cluster) is 0 or > Handshake.MaxClusterBytes)
            throw new ArgumentException(
                $"The cluster name '{Cluster}' must have 1 to {Handshake.MaxClusterBytes} bytes in UTF-8.", nameof(Cluster));
        if (Self.IsNone)
            throw new ArgumentException("The node that the network belongs to is missing.", nameof(Self));
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(Chunk.Bytes, nameof(Chunk));
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(Window.Bytes, nameof(Window));
        ArgumentOutOfRangeException.ThrowIfNegative(PeerBuffer.Bytes, nameof(PeerBuffer));
        foreach ((ByteCount size, string name) in new[]
        {
            (MaxFrame, nameof(MaxFrame)), (MaxControlFrame, nameof(MaxControlFrame)), (MaxClientFrame, nameof(MaxClientFrame)),
        })
        {
            if (size.Bytes is < 64 || size.Bytes > Array.MaxLength)
                throw new ArgumentOutOfRangeException(
                    name, size, $"The maximum size of a frame must be from 64 to {Array.MaxLength} bytes.");
        }
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(UnidentifiedConnectionsMax);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(IdentifiedConnectionsMax);
        return this;
    }
}
