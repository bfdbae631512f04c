using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>Says when a node judges signatures by the rule for groups, which accepts a few that older releases refuse.</summary>
/// <param name="agreement">The versions of the network; null if the node agrees on none, and uses its newest.</param>
/// <param name="newest">The newest version that the node speaks.</param>
internal sealed class SignatureRule(NetworkAgreement? agreement, int newest)
{
    /// <summary>Whether the node admits by that rule. It does once the network uses the version, so that no validator refuses an admitted
    /// batch.</summary>
    public bool AppliesToAdmission => (agreement?.StateVersion ?? newest) >= PeerVersions.WithSignatureGroups;

    /// <summary>Whether a validator checks batches by that rule. It does from its own promise on, because another node may learn first
    /// that all have promised. A batch that was admitted earlier passes both rules.</summary>
    public bool AppliesToBatches => (agreement?.Range.Oldest ?? newest) >= PeerVersions.WithSignatureGroups;
}
