using Aurigraph.Experiment;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Says from which protocol version on a release can read something, as docs/reference/compatibility.md lists it. The numbers are
/// written out, so that a wrong constant in the node does not also change its checker.</summary>
internal static class OlderReleases
{
    /// <summary>Queries for the commit index came with the same release as this version.</summary>
    public const int WithQueries = 6;

    /// <summary>The version that the entry which begins ledger version 3 needs.</summary>
    public const int WithLedgerSwitch = 5;

    /// <summary>The version that a signature needs which only the rule for groups accepts.</summary>
    public const int WithDisputedSignatures = 8;

    /// <summary>The version that a message needs.</summary>
    public static int VersionFor(NetworkMessage message) => message switch
    {
        CommitQuery or CommitReport => WithQueries,
        ArchiveRequest or ArchivePart => 5,
        _ => PeerVersions.Oldest,
    };

    /// <summary>The version that a notice needs.</summary>
    public static int VersionFor(PeerNotice notice) => notice.History is null ? 4 : 5;

    /// <summary>The version that the digest of a body needs.</summary>
    public static int VersionFor(BatchDigest digest, ReadOnlySpan<byte> body) => digest == BatchDigest.Of(body) ? PeerVersions.Oldest : 7;

    /// <summary>The version that a node waits for before it takes calls. With records, that is the same for all calls.</summary>
    public static int VersionForCalls(bool hasRecords) => hasRecords ? 7 : 6;

    /// <summary>The version that a transaction needs.</summary>
    public static int VersionFor(ReadOnlySpan<byte> transaction) =>
        Call.HasKeys(transaction) ? 7 : Call.IsMarked(transaction) ? 6
        : ContractDeployment.IsMarked(transaction) ? 4 : ProtocolVersions.Oldest;
}
