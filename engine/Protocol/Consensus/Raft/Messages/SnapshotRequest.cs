using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Messages;

/// <summary>Replaces a follower's log and state with a snapshot (Raft paper, figure 13, InstallSnapshot).</summary>
/// <remarks>The core names the snapshot. The caller carries the content, in any number of chunks, and passes this message to the receiver's
/// core when all of it has arrived.</remarks>
/// <param name="From">The leader.</param>
/// <param name="To">The follower.</param>
/// <param name="Term">The leader's term.</param>
/// <param name="Snapshot">The snapshot.</param>
public sealed record SnapshotRequest(NodeId From, NodeId To, Term Term, SnapshotMark Snapshot)
    : ProtocolMessage(From, To, Term)
{
    /// <inheritdoc/>
    public override bool IsStateTransfer => true;

    private protected override string Details => Snapshot.ToString();

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(Fingerprint(9), Snapshot.TraceHash);
}
