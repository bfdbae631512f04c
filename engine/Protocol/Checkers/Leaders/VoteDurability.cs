using Aurigraph.Units;

namespace Aurigraph.Checkers.Leaders;

/// <summary>Checks that a leader has the votes of a quorum, each from a voter with the disk generation that
/// the leader's configuration names.</summary>
/// <remarks>A node whose disk was emptied may have voted in the same term before, and does not know it. The check starts with the first
/// vote that is reported, and keeps the votes of the latest terms.</remarks>
internal sealed class VoteDurability
{
    private const int TermsMax = 64;

    // The votes granted in each of the latest terms.
    private readonly SortedDictionary<Term, HashSet<(NodeId Voter, long Life, NodeId Candidate)>> _votes = [];

    /// <summary>Notes that a voter with this disk generation granted its vote.</summary>
    public void Voted(NodeId voter, long diskGeneration, Term term, NodeId candidate)
    {
        if (!_votes.TryGetValue(term, out HashSet<(NodeId, long, NodeId)>? votes))
        {
            _votes.Add(term, votes = []);
            if (_votes.Count > TermsMax)
                _votes.Remove(_votes.Keys.First());
        }
        votes.Add((voter, diskGeneration, candidate));
    }

    /// <summary>Checks the votes of a new leader. Returns the violation, if any.</summary>
    public string? Elected(ObservedNode node, Term term)
    {
        VotingConfiguration deciding = node.Configuration;
        HashSet<(NodeId, long, NodeId)> votes = _votes.GetValueOrDefault(term) ?? [];
        if (_votes.Count == 0 || deciding.IsQuorum(Gave))
            return null;
        (int given, int voters) = deciding.Count(Gave);
        return $"votes are remembered: {node} leads in term {term}, but only {given} of {voters} voters of {deciding} remember their vote";

        bool Gave(NodeId voter) => voter == node.Id
            ? node.DiskGeneration == deciding.DiskGenerationOf(voter)
            : votes.Contains((voter, deciding.DiskGenerationOf(voter), node.Id));
    }
}
