using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>Checks that committed entries are durable on a quorum of the voters. A voter counts only if it holds that same entry on the
/// disk generation with which it votes.</summary>
internal sealed class CommittedIsDurable(Func<NodeId, ObservedNode> find)
{
    private const int TermsMax = 64;

    // The latest configuration of the leader of each recent term. It outlives the leader, whose followers may report after its death.
    private readonly SortedDictionary<Term, VotingConfiguration> _leaders = [];

    /// <summary>Notes the configuration with which a node decides, if it leads.</summary>
    public void Decides(ObservedNode node)
    {
        if (node.LeadingTerm == Term.Zero)
            return;
        _leaders[node.LeadingTerm] = node.Configuration;
        if (_leaders.Count > TermsMax)
            _leaders.Remove(_leaders.Keys.First());
    }

    /// <summary>Checks an entry that a node counts as committed, and with it all earlier ones. Returns the violation, if any.</summary>
    public string? Committed(ObservedNode node, LogIndex index, Term term)
    {
        // A leader sends its commit index before it reports the commit, so on real threads a follower can report first. That follower
        // may not have applied the changes of members yet: after a lost disk it starts with the founders. The quorum is the leader's.
        VotingConfiguration deciding = _leaders.GetValueOrDefault(node.Term) ?? node.Configuration;
        if (deciding.IsQuorum(Holds))
            return null;
        (int holders, int voters) = deciding.Count(Holds);
        return $"committed is durable: {node} counts index {index} of term {term} as committed, " +
            $"but only {holders} of {voters} voters hold it durably, which is no quorum of {deciding}";

        bool Holds(NodeId voter) => find(voter).DurableIn(deciding.DiskGenerationOf(voter))?.Holds(index, term) == true;
    }
}
