using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Readiness;

/// <summary>Decides whether a validator answers a <see cref="CommitQuery"/>, and with what. Pure.</summary>
/// <remarks>It counts its own quorum, because a leader without <c>consensus.checkQuorum</c> never steps down by itself.</remarks>
/// <param name="self">The validator.</param>
/// <param name="limits">The times.</param>
/// <param name="members">Returns the members as the validator knows them. Called only while it leads.</param>
internal sealed class CommitReporter(NodeId self, ReadinessLimits limits, Func<MemberConfiguration> members)
{
    /// <summary>A node that has missed this many queries no longer counts as one that serves clients.</summary>
    private const int MissedQueriesMax = 3;

    // Both have at most one entry for each node of the scenario.
    private readonly Dictionary<NodeId, (Term Term, VirtualTime At)> _heard = [];
    private readonly Dictionary<NodeId, VirtualTime> _serving = [];

    /// <summary>Another validator sent a message of the consensus protocol.</summary>
    public void OnHeard(NodeId validator, Term term, VirtualTime now) => _heard[validator] = (term, now);

    /// <summary>Returns the answer; null unless the validator leads a quorum. A new leader knows what its predecessors have committed
    /// only once it has committed an entry of its own term.</summary>
    /// <param name="asker">Who asks; it may be the validator itself.</param>
    /// <param name="query">The question.</param>
    /// <param name="position">Where the validator stands.</param>
    /// <param name="now">The time.</param>
    public CommitReport? Answer(NodeId asker, CommitQuery query, NodePosition position, VirtualTime now)
    {
        if (query.ServesClients)
            _serving[asker] = now;
        else
            _serving.Remove(asker);
        if (position.Leader != self || position.CommitTerm != position.Term || !HasQuorum(members(), position.Term, now))
            return null;
        bool anotherServes = _serving.Any(other => other.Key != asker && now - other.Value < limits.QueryInterval * MissedQueriesMax);
        return new CommitReport(query.AskedAt, position.Commit, anotherServes);
    }

    private bool HasQuorum(MemberConfiguration current, Term term, VirtualTime now)
    {
        bool Follows(NodeId voter) => voter == self
            || (_heard.TryGetValue(voter, out (Term Term, VirtualTime At) last) && last.Term == term
                && now - last.At < limits.QuorumSilenceMax);
        return current.IsQuorum(current.Voters.Count(Follows), current.VotersOutgoing.Count(Follows));
    }
}
