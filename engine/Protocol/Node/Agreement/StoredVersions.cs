using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>The protocol versions that a node has agreed on with its network, as its data folder keeps them. Neither ever falls.</summary>
/// <param name="Promised">The node never again speaks a version below this one.</param>
/// <param name="State">All nodes have promised this version, so log and state may hold what it adds. At most
/// <paramref name="Promised"/>.</param>
public readonly record struct StoredVersions(int Promised, int State)
{
    /// <summary>The versions of a folder that has recorded none.</summary>
    public static StoredVersions None => new(PeerVersions.Unagreed, PeerVersions.Unagreed);

    /// <summary>Whether a validator began without a network, and has yet to store the version that founders start with.</summary>
    public bool IsFounding { get; init; }
}
