using Aurigraph.Units;

namespace Aurigraph.Node;

/// <summary>What the <see cref="PeerProtocols"/> must know of the network.</summary>
public sealed record PeerSettings
{
    /// <summary>All nodes of the scenario, including this one.</summary>
    public IReadOnlyList<NodeId> Nodes { get; init; } = [];

    /// <summary>The newest protocol version that this node speaks.</summary>
    public int NewestVersion { get; init; } = PeerVersions.Newest;
}
