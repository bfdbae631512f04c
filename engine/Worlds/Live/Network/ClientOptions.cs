using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Settings of a client's connections to nodes.</summary>
public sealed record ClientOptions
{
    /// <summary>Name of the cluster. The node must belong to it.</summary>
    public required string Cluster { get; init; }

    /// <summary>Digest of the <see cref="Agreement.NetworkTerms"/>. The node must have the same one.</summary>
    public required ReadOnlyMemory<byte> ScenarioDigest { get; init; }

    /// <inheritdoc cref="Greeting.Application"/>
    internal string Application { get; init; } = "";

    /// <summary>Maximum bytes passed to the socket at once.</summary>
    public ByteCount Chunk { get; init; } = new(256_000);

    /// <summary>Maximum bytes sent and not yet credited.</summary>
    public ByteCount Window { get; init; } = new(4_000_000);

    /// <summary>Maximum bytes queued behind the window.</summary>
    public ByteCount Buffer { get; init; } = new(10_000_000);

    /// <summary>Maximum size of a frame, sent or received.</summary>
    public ByteCount MaxFrame { get; init; } = new(4_000_000);

    /// <summary>The shortest election timeout. How soon a stalled connection is replaced follows from it.</summary>
    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Time limit for connecting, including the handshake.</summary>
    public TimeSpan HandshakeTimeout { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>Emulated latency of what is sent to the node.</summary>
    public Duration Latency { get; init; }

    /// <summary>The secret of the cluster.</summary>
    public ClusterSecret Secret { get; init; } = ClusterSecret.None;

    /// <summary>Certificates for TLS; null for unencrypted connections.</summary>
    public NetworkSecurity? Security { get; init; }

    /// <summary>Clock for the timeout.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;
}
