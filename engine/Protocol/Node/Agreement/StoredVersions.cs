namespace Aurigraph.Node.Agreement;

/// <summary>The protocol versions that a node has agreed on with its network, as its data folder keeps them. Neither ever falls.</summary>
/// <param name="Promised">The node never again speaks a version below this one.</param>
/// <param name="State">All nodes have promised this version, so log and state may hold what it adds. At most
/// <paramref name="Promised"/>.</param>
public readonly record struct StoredVersions(int Promised, int State)
{
    /// <summary>What a founder remembers of its new network; null on other nodes, and once the network is no longer new.</summary>
    public FoundingRecord? Founding { get; init; }
}
