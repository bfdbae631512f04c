using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Sequencer.Messages;

/// <summary>Replaces a follower's log and state, because the sequencer no longer has the entries that the follower lacks.</summary>
/// <param name="From">The sequencer.</param>
/// <param name="To">The follower.</param>
/// <param name="Term">The sequencer's term.</param>
/// <param name="Snapshot">The snapshot.</param>
public sealed record StateOffer(NodeId From, NodeId To, Term Term, SnapshotMark Snapshot) : ProtocolMessage(From, To, Term)
{
    /// <inheritdoc/>
    public override bool IsStateTransfer => true;

    private protected override string Details => Snapshot.ToString();

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(Fingerprint(3), Snapshot.TraceHash);
}
