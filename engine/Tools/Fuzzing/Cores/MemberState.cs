using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>The state of a member after an entry.</summary>
/// <param name="Index">The last applied entry.</param>
/// <param name="Term">Its term.</param>
/// <param name="Configuration">The configuration after that entry.</param>
/// <param name="ChangedAt">The entry that changed the configuration last; 0 for the initial one.</param>
/// <param name="Hash">A hash chained over all applied entries.</param>
internal sealed record MemberState(LogIndex Index, Term Term, MemberConfiguration Configuration, LogIndex ChangedAt, ulong Hash)
{
    public SnapshotMark Mark => new(Index, Term, Configuration);
}
