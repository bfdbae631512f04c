using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Membership;

/// <summary>Follows who votes, as of the last entry that a validator has applied. Thread-safe.</summary>
/// <param name="state">The state that the validator starts from.</param>
/// <param name="log">Its log, which knows the founders.</param>
public sealed class VoterWatch(LedgerState state, ILogStore log) : INodeProbe
{
    private volatile MemberConfiguration? _members = state.Configuration;

    /// <summary>The voters; null until the cluster is founded.</summary>
    public IReadOnlyList<NodeId>? Voters => _members?.Voters ?? log.DiskGeneration.Founders?.Select(f => f.Node).ToArray();

    /// <summary>Returns the members, or the initial ones of these settings if the state names none.</summary>
    public MemberConfiguration MembersOr(NodeSettings settings) =>
        _members ?? (settings with { DiskGeneration = log.DiskGeneration }).Configuration;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is ConfigurationAdopted adopted)
            _members = adopted.Configuration;
        else if (nodeEvent is SnapshotRestored restored)
            _members = restored.State.Configuration;
    }
}
