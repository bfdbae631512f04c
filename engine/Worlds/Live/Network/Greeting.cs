using Aurigraph.Live.Network.Agreement;
using Aurigraph.Node.Agreement;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>The first message of a connection, from the dialling side.</summary>
/// <param name="Version">The newest protocol version that the sender speaks.</param>
/// <param name="Kind">A peer or a client.</param>
/// <param name="Lane">Lane of a peer: the number of its traffic class.</param>
/// <param name="Sender">The dialling node; none for a client.</param>
/// <param name="Receiver">The expected node; none if a client accepts any.</param>
/// <param name="Incarnation">Tells this start of the sender from others.</param>
/// <param name="Window">Maximum bytes it sends before they are credited. The smaller window of both sides applies in both
/// directions.</param>
/// <param name="Digest">Digest of its <see cref="NetworkTerms"/>.</param>
/// <param name="Cluster">Name of the cluster.</param>
/// <param name="Challenge">Fresh random bytes, which make the proof of the other side unique.</param>
internal readonly record struct Greeting(
    ushort Version, ConnectionKind Kind, byte Lane, NodeId Sender, NodeId Receiver, long Incarnation, long Window,
    ReadOnlyMemory<byte> Digest, string Cluster, ReadOnlyMemory<byte> Challenge)
{
    /// <summary>The oldest protocol version that the sender speaks.</summary>
    public ushort Oldest { get; init; } = PeerVersions.Oldest;

    /// <summary>All versions that the sender speaks.</summary>
    public VersionRange Versions => new(Oldest, Version);

    /// <summary>Version and commit of the sender, only for messages; empty if it does not tell them.</summary>
    public string Release { get; init; } = ProgramRelease.Text;

    /// <summary>Name and version of the sender's own application, only for messages; empty if it has none, or does not tell.</summary>
    public string Application { get; init; } = "";
}

/// <summary>The answer of the listening side.</summary>
/// <param name="Version">The newest protocol version that the listening side speaks.</param>
/// <param name="Outcome">Why the connection is refused; none if it is accepted.</param>
/// <param name="Node">The listening node.</param>
/// <param name="Incarnation">Tells this start of the node from others.</param>
/// <param name="Window">Maximum bytes it sends before they are credited.</param>
/// <param name="Digest">Digest of its <see cref="NetworkTerms"/>.</param>
/// <param name="Cluster">Name of its cluster.</param>
/// <param name="Text">Details of a refusal; may be empty.</param>
internal readonly record struct GreetingAnswer(
    ushort Version, RefusalKind Outcome, NodeId Node, long Incarnation, long Window,
    ReadOnlyMemory<byte> Digest, string Cluster, string Text)
{
    /// <inheritdoc cref="Greeting.Oldest"/>
    public ushort Oldest { get; init; } = PeerVersions.Oldest;

    /// <inheritdoc cref="Greeting.Versions"/>
    public VersionRange Versions => new(Oldest, Version);

    /// <inheritdoc cref="Greeting.Release"/>
    public string Release { get; init; } = ProgramRelease.Text;

    /// <inheritdoc cref="Greeting.Application"/>
    public string Application { get; init; } = "";

    /// <summary>The runtime of the listening side, only for messages; empty if it does not tell.</summary>
    public string Runtime { get; init; } = "";
}

/// <summary>Kind of the dialling side.</summary>
internal enum ConnectionKind : byte
{
    /// <summary>A node, for one of its lanes.</summary>
    Peer = 1,

    /// <summary>A client.</summary>
    Client = 2,
}
