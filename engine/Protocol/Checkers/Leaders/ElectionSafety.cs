using Aurigraph.Units;

namespace Aurigraph.Checkers.Leaders;

/// <summary>Checks that a term has at most one leader (Raft paper, figure 3). Remembers the leaders of the latest terms.</summary>
internal sealed class ElectionSafety
{
    private const int TermsMax = 4096;

    // The leader of a term is at the term modulo the length, unless a later term took its place.
    private readonly (long Term, NodeId Leader)[] _leaders = new (long, NodeId)[TermsMax];

    /// <summary>Checks a new leader. Returns the violation, if any.</summary>
    public string? Elected(NodeId node, Term term)
    {
        ref (long Term, NodeId Leader) kept = ref _leaders[term.Value % TermsMax];
        if (kept.Term > term.Value)
            return null;
        if (kept.Term < term.Value)
            kept = (term.Value, node);
        return kept.Leader == node ? null : $"election safety: both {kept.Leader} and {node} lead in term {term}";
    }
}
