using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Addresses;

/// <summary>The address of a node. Each node has three consecutive ports. No two nodes of a rollout share a port, so a port means the same
/// node inside and outside of containers.</summary>
/// <param name="Node">The node.</param>
/// <param name="Container">The container of the node. Its name is also the host name in the rollout's network.</param>
/// <param name="Port">The first port of the node, for membership.</param>
public sealed record PlannedAddress(NodeId Node, Container Container, int Port)
{
    /// <summary>Number of ports of a node, from <see cref="Port"/> on.</summary>
    public const int PortsPerNode = LiveSettings.PortsPerNode;

    /// <summary>Where others reach the node: the name of its container, or in the files of a host the address of its host.</summary>
    public string Host { get; init; } = Container.Id;

    /// <summary>The port for messages between nodes, and for transactions from drivers.</summary>
    public int PeerPort => Port + 1;

    /// <summary>The port for HTTP: health, metrics and the interface for readers.</summary>
    public int HttpPort => Port + 2;

    /// <summary>The port for gRPC; null if the node has none.</summary>
    public int? GrpcPort { get; init; }

    /// <summary>Host and first port, as in <c>live.addresses</c> of a scenario.</summary>
    public string Text => FormattableString.Invariant($"{Host}:{Port}");
}
