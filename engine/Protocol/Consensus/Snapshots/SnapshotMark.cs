using Aurigraph.Consensus.Membership;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Snapshots;

/// <summary>Identifies a snapshot of the state machine (Raft paper, section 7). The caller holds the content.</summary>
/// <param name="Index">The last entry included.</param>
/// <param name="Term">The term of that entry.</param>
/// <param name="Configuration">The members as of that entry.</param>
public sealed record SnapshotMark(LogIndex Index, Term Term, MemberConfiguration Configuration)
{
    /// <summary>A fingerprint, the same in every process.</summary>
    public ulong TraceHash =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Empty, Index.Value), Term.Value), Configuration.TraceHash);

    /// <inheritdoc/>
    public override string ToString() => $"snapshot {Term}/{Index}";
}
